// The wizard of the first start. Its calls carry the secret of the setup link instead of a session.
import { type Schemas, until, type Transport } from '../../../base/api/calls'
import type { RecoverySheet } from '../../../machine/keys/protection/calls'

export type Addressee = Schemas['SetupAddressee']
export type DraftValues = Record<string, string>

export const atSetup = (secret: string) => ({ headers: { 'X-Vungxa-Setup': secret } })

export type ProvinceFounding = Schemas['ProvinceFounding']
export type Entering = Schemas['Entering']
export type EnterOrder = Schemas['EnterOrder']
export type Founding = Schemas['Founding']

export const setupCalls = ({ anonymous, knock }: Transport) => ({
  setupDraft: async (secret: string) => (await knock(anonymous.GET('/api/v0/setup/draft', atSetup(secret)))).values,
  keepSetupDraft: (secret: string, values: DraftValues) =>
    knock(anonymous.PUT('/api/v0/setup/draft', { body: { values }, ...atSetup(secret) })),
  readLetter: (secret: string, body: Schemas['SetupLetter']) =>
    knock(anonymous.POST('/api/v0/setup/letter', { body, ...atSetup(secret) })),
  safeDocument: (secret: string, province: string) =>
    knock(anonymous.POST('/api/v0/setup/safe-document', { body: { province }, ...atSetup(secret) })),
  /** Fails if `check` names a directory that is no place for backups. */
  backupPlaces: (secret: string, check = '') =>
    knock(anonymous.GET('/api/v0/setup/backup-places', { params: { query: { check } }, ...atSetup(secret) })),
  communes: (secret: string, q: string, signal?: AbortSignal) =>
    knock(anonymous.GET('/api/v0/setup/communes', { params: { query: { q } }, ...atSetup(secret), ...until(signal) })),
  enterOffice: (secret: string, body: EnterOrder) =>
    knock(anonymous.POST('/api/v0/setup/join', { body, ...atSetup(secret) })),
  /** Returns the code that this machine shows. An address, or '' for none, changes where it calls. */
  joinCode: (secret: string, address?: string) =>
    knock(
      anonymous.POST('/api/v0/setup/join/code', {
        body: address === undefined ? {} : { address },
        ...atSetup(secret),
      }),
    ),
  entering: (secret: string) => knock(anonymous.GET('/api/v0/setup/join', atSetup(secret))),
  sameWords: (secret: string, same: boolean) =>
    knock(anonymous.PUT('/api/v0/setup/join/words', { body: { same }, ...atSetup(secret) })),
  enterSticks: (secret: string) => knock(anonymous.GET('/api/v0/setup/sticks', atSetup(secret))),
  enterByStick: (secret: string, body: { path: string; machine: string; sheet?: RecoverySheet }) =>
    knock(anonymous.POST('/api/v0/setup/join/stick', { body, ...atSetup(secret) })),
  found: (secret: string, body: Founding) => knock(anonymous.POST('/api/v0/setup', { body, ...atSetup(secret) })),
  checkFirstPassword: (secret: string, body: { name: string; password: string; place: string }) =>
    knock(anonymous.POST('/api/v0/setup/password-check', { body, ...atSetup(secret) })),
  provinces: (secret: string) => knock(anonymous.GET('/api/v0/setup/provinces', atSetup(secret))),
  foundProvince: (secret: string, body: ProvinceFounding) =>
    knock(anonymous.POST('/api/v0/setup/province', { body, ...atSetup(secret) })),
})
