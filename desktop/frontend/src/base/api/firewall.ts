// Windows Firewall on the node's machine.
import type { Http, Run, Schemas } from './calls'

export type FirewallStatus = Schemas['FirewallStatus']

export const firewallCalls = (client: Http, run: Run) => ({
  firewall: () => run(client.GET('/api/v0/office/firewall')),
  openFirewall: () => run(client.POST('/api/v0/office/firewall')),
})
