import type { QueryClient } from '@tanstack/react-query'
import type { Api } from '../base/api/client'
import { nodeQuery, schemaQuery, sessionQuery } from '../base/api/queries'
import { seatOf } from '../base/api/seat'
import { paths } from '../base/ui/router'
import { firstRows, todayQuery } from '../office/dossiers/reception/today/queries'
import { officeAsksQuery } from '../server/requests/queries'

/** Reads what the first drawing needs, so that the frame isn't drawn again for each answer. Pages show a failure. */
export async function readFirst(client: QueryClient, api: Api): Promise<void> {
  const readWork = async () => {
    const [{ role }, session] = await Promise.all([client.query(nodeQuery(api)), client.query(sessionQuery(api))])
    const isOfficer = session.rights.includes('read') && seatOf(role === 'province', session) === 'officer'
    await Promise.all([
      location.pathname === paths.home && isOfficer && client.query(todayQuery(api, null, firstRows)),
      role !== 'province' && client.query(officeAsksQuery(api)), // The office's phase decides what its menu has.
    ])
  }
  await Promise.allSettled([readWork(), client.query(schemaQuery(api))])
}
