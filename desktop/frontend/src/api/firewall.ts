// Windows Firewall on the node's machine.
import type { Client } from 'openapi-fetch'
import type { components, paths } from './schema'

export type FirewallStatus = components['schemas']['FirewallStatus']

type Run = <T>(call: Promise<{ data?: unknown; error?: unknown; response: Response }>) => Promise<T>

export const firewallCalls = (client: Client<paths>, run: Run) => ({
  firewall: () => run<FirewallStatus>(client.GET('/api/v0/office/firewall')),
  openFirewall: () => run<FirewallStatus>(client.POST('/api/v0/office/firewall')),
})
