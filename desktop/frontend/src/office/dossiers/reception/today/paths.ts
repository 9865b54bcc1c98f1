import type { Heap } from '../../../../base/api/types'

export const todayPaths = {
  today: '/today',
  approvals: '/approvals',
  reminders: '/reminders',
  heap: (heap: Heap) => `/today/${heap}`,
}
