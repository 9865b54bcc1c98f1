// The names and addresses under which a server's pages are reached.
import type { Transport } from '../../../base/api/calls'

export const webSettingsCalls = ({ client, run }: Transport) => ({
  webSettings: () => run(client.GET('/api/v0/province/web')),
  changeWebSettings: (body: { page_name?: string; public?: string; public_proxies?: string[] }) =>
    run(client.PATCH('/api/v0/province/web', { body })),
})
