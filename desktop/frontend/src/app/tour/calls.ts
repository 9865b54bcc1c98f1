// The one route of the tour's server, node/app/demo/chooser.go. That server is no node, so the generated client lacks
// it.
import { problemFrom } from '../../base/api/problem'
import { currentLanguage } from '../../base/i18n'

export type MachineName = 'laptop' | 'box' | 'province' | 'centre'
export type Role = 'officer' | 'colleague' | 'chairman' | 'province' | 'centre' | 'citizen' | 'phone'

export type Machine = {
  /** To the next level, once that is ready. */
  link?: 'connected' | 'connecting' | 'cut'
  waiting: number
  attention: number
  provinces: number
}

export type Demo = {
  dossier: string
  lookup_code: string
  register: string
  /** The report for which the hamlets are asked, and that request. A demo of an earlier release has neither. */
  report?: string
  request?: string
  passphrase: string
  /** How many stages of the start are over. */
  stage: number
  /** Those that are ready. */
  machines?: Partial<Record<MachineName, Machine>>
  /** With a role: its first page, and the code that signs in there. */
  page?: string
  code?: string
}

export type Request = { role?: Role; offline?: boolean | undefined; link?: MachineName; cut?: boolean }

export async function askTour(key: string, request: Request = {}): Promise<Demo> {
  const headers = { 'Content-Type': 'application/json', 'Accept-Language': currentLanguage() }
  const response = await fetch('/api/v0/tour', { method: 'POST', headers, body: JSON.stringify({ key, ...request }) })
  if (!response.ok) throw problemFrom(response.status, await response.json())
  return (await response.json()) as Demo
}
