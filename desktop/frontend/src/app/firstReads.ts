import type { QueryClient } from '@tanstack/react-query'
import type { Api } from '../base/api/client'
import { nodeQuery, schemaQuery, sessionQuery } from '../base/api/queries'
import { seatOf } from '../base/api/seat'
import { paths } from '../base/ui/router'
import { firstRows, todayQuery } from '../office/reception/today/queries'

/** Reads what the first drawing needs, so that the frame isn't drawn again for each answer. Pages show a failure. */
export function readFirst(client: QueryClient, api: Api): Promise<unknown> {
  const readWork = async () => {
    const [{ role }, { roles, rights }] = await Promise.all([
      client.query(nodeQuery(api)),
      client.query(sessionQuery(api)),
    ])
    if (location.pathname === paths.home && rights.includes('read') && seatOf(role === 'province', roles) === 'officer')
      await client.query(todayQuery(api, null, firstRows))
  }
  return Promise.allSettled([readWork(), client.query(schemaQuery(api))])
}
