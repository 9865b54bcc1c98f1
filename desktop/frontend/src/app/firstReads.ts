import type { QueryClient } from '@tanstack/react-query'
import type { Api } from '../base/api/client'
import { nodeQuery, schemaQuery, sessionQuery } from '../base/api/queries'
import { seatOf } from '../base/api/seat'
import { paths } from '../base/ui/router'
import { firstRows, todayQuery } from '../office/reception/today/queries'

/**
 * Reads what the first drawing needs, so that the frame isn't drawn again for each answer. Pages show a failure.
 * Resolves to whether an officer's rows are among it.
 */
export async function readFirst(client: QueryClient, api: Api): Promise<boolean> {
  const readWork = async () => {
    const [{ role }, { roles, rights }] = await Promise.all([
      client.query(nodeQuery(api)),
      client.query(sessionQuery(api)),
    ])
    const isOfficer = rights.includes('read') && seatOf(role === 'province', roles) === 'officer'
    if (location.pathname !== paths.home || !isOfficer) return false
    return (await client.query(todayQuery(api, null, firstRows))).tasks.length > 0
  }
  const [work] = await Promise.allSettled([readWork(), client.query(schemaQuery(api))])
  return work.status === 'fulfilled' && work.value
}
