import { paths } from '../../base/ui/router'

/** The address of the list of one commune's machines, where each can be replaced. */
export const machinesOf = (commune: string) => `${paths.setting('lost')}?q=${encodeURIComponent(commune)}`
