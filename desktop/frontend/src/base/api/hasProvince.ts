import type { NodeState } from './types'

/** Whether the office has joined a province, so that what it saves is sent there. */
export function hasProvince(node: NodeState): boolean {
  return node.province !== '' || node.peers.some(({ role }) => role === 'province')
}
