// Windows Firewall on the node's machine.
import type { Schemas, Transport } from '../../base/api/calls'

export type FirewallStatus = Schemas['FirewallStatus']

export const firewallCalls = ({ client, run }: Transport) => ({
  firewall: () => run(client.GET('/api/v0/office/firewall')),
  openFirewall: () => run(client.POST('/api/v0/office/firewall')),
})
