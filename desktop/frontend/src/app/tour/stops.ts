// Where the demo's roles begin, and where its tour stops. A step of the tour has one stop or several.
import { paths } from '../../base/ui/router'
import { sentRecords } from '../../feature/network/level'
import { directivesPaths } from '../../office/directives/paths'
import { overviewPaths } from '../../office/overview/paths'
import { benefitsPaths } from '../../people/benefits/paths'

/** What node/demo/chooser.go tells of its demo. */
export type Demo = { dossier: string; lookup_code: string; register: string; passphrase: string }

export const roles = ['officer', 'chairman', 'province', 'centre', 'citizen'] as const

export type Destination = {
  role: (typeof roles)[number] | 'colleague'
  /** The laptop is offline here. Going anywhere else connects it again. */
  offline?: boolean
  path?: (demo: Demo) => string
}

const editApplicant = ({ dossier }: Demo) => paths.edit('dossiers', dossier, 'ChuHoSo')

export const stops = [
  { id: 'receive', step: 'receive', role: 'officer' },
  { id: 'laptop', step: 'merge', role: 'officer', offline: true, path: editApplicant },
  { id: 'box', step: 'merge', role: 'colleague', offline: true, path: editApplicant },
  { id: 'merge', step: 'merge', role: 'officer', path: ({ dossier }) => paths.record('dossiers', dossier) },
  { id: 'people', step: 'people', role: 'officer', path: () => benefitsPaths.households },
  { id: 'morning', step: 'morning', role: 'chairman' },
  { id: 'communes', step: 'communes', role: 'province' },
  { id: 'register', step: 'register', role: 'officer', path: ({ register }) => `${paths.list(register)}/new` },
  { id: 'centre', step: 'centre', role: 'centre', path: () => paths.list(sentRecords) },
  {
    id: 'direct',
    step: 'loop',
    role: 'centre',
    path: () => `${overviewPaths.figure('dossiers.overdue')}?period=recent`,
  },
  { id: 'pass', step: 'loop', role: 'province' },
  { id: 'acknowledge', step: 'loop', role: 'chairman', path: () => directivesPaths.directives },
  { id: 'follow', step: 'loop', role: 'centre', path: () => directivesPaths.directives },
  { id: 'citizen', step: 'citizen', role: 'citizen' },
] as const satisfies (Destination & { id: string; step: string })[]

export type Stop = (typeof stops)[number]

export const steps = [...new Set(stops.map(({ step }) => step))]
