// The wizard of the first start. Its calls carry the secret of the setup link instead of a session.
import type { Http, Run, Schemas } from './calls'

export type Addressee = Schemas['SetupAddressee']
export type DraftValues = Record<string, string>

export const atSetup = (secret: string) => ({ headers: { 'X-Vungxa-Setup': secret } })

export const wizardCalls = (anonymous: Http, knock: Run) => ({
  setupDraft: async (secret: string) => (await knock(anonymous.GET('/api/v0/setup/draft', atSetup(secret)))).values,
  keepSetupDraft: (secret: string, values: DraftValues) =>
    knock(anonymous.PUT('/api/v0/setup/draft', { body: { values }, ...atSetup(secret) })),
  readLetter: (secret: string, body: Schemas['SetupLetter']) =>
    knock(anonymous.POST('/api/v0/setup/letter', { body, ...atSetup(secret) })),
  safeDocument: (secret: string, province: string) =>
    knock(anonymous.POST('/api/v0/setup/safe-document', { body: { province }, ...atSetup(secret) })),
  backupPlaces: (secret: string) => knock(anonymous.GET('/api/v0/setup/backup-places', atSetup(secret))),
})
