// Where the demo's tour stops. A step of the tour has one stop or several.
import { paths } from '../../base/ui/router'
import { directivesPaths } from '../../office/directives/paths'
import { hamletFormsPaths } from '../../office/people/hamletforms/paths'
import { overviewPaths } from '../../office/overview/paths'
import { benefitsPaths } from '../../office/people/benefits/paths'
import { hamletQuestionsPaths } from '../../office/people/hamletquestions/paths'
import { reportsPaths } from '../../office/reports/paths'
import type { Demo, MachineName, Role } from './calls'

export const machineOf: Record<Role, MachineName> = {
  officer: 'laptop',
  colleague: 'box',
  chairman: 'box',
  province: 'province',
  citizen: 'province',
  phone: 'province',
  centre: 'centre',
}

export const steps = ['receive', 'merge', 'people', 'hamlet', 'ask', 'morning', 'communes', 'loop'] as const

export type Step = (typeof steps)[number]

export type Stop<Id = (typeof stops)[number]['id']> = {
  id: Id
  step: Step
  role: Role
  /** The laptop is offline here. Every other stop connects it again. */
  offline?: boolean
  path?: (demo: Demo) => string
}

const editApplicant = ({ dossier }: Demo) => paths.edit('dossiers', dossier, 'ChuHoSo')

const cattleReport = ({ report }: Demo) => (report ? reportsPaths.report(report) : reportsPaths.reports)

export const stops = [
  { id: 'receive', step: 'receive', role: 'officer' },
  { id: 'laptop', step: 'merge', role: 'officer', offline: true, path: editApplicant },
  { id: 'box', step: 'merge', role: 'colleague', offline: true, path: editApplicant },
  { id: 'merge', step: 'merge', role: 'officer', path: ({ dossier }) => paths.record('dossiers', dossier) },
  { id: 'people', step: 'people', role: 'officer', path: () => benefitsPaths.households },
  { id: 'hamlet', step: 'hamlet', role: 'officer', path: () => hamletFormsPaths.forms },
  { id: 'request', step: 'ask', role: 'province', path: cattleReport },
  {
    id: 'answer',
    step: 'ask',
    role: 'officer',
    path: ({ request }) => (request ? hamletQuestionsPaths.request(request) : hamletQuestionsPaths.requests),
  },
  { id: 'fill', step: 'ask', role: 'officer', path: (demo) => `${cattleReport(demo)}?answers` },
  { id: 'total', step: 'ask', role: 'province', path: cattleReport },
  { id: 'morning', step: 'morning', role: 'chairman' },
  { id: 'communes', step: 'communes', role: 'province' },
  { id: 'register', step: 'communes', role: 'officer', path: ({ register }) => `${paths.list(register)}/new` },
  { id: 'centre', step: 'loop', role: 'centre', path: () => overviewPaths.kpi },
  {
    id: 'direct',
    step: 'loop',
    role: 'centre',
    path: () => `${overviewPaths.figure('dossiers.overdue')}?period=recent`,
  },
  { id: 'pass', step: 'loop', role: 'province' },
  { id: 'acknowledge', step: 'loop', role: 'chairman', path: () => directivesPaths.directives },
  { id: 'follow', step: 'loop', role: 'centre', path: () => directivesPaths.directives },
] as const satisfies Stop<string>[]

export const stopsOf = (step: Step) => stops.filter((stop) => stop.step === step)
