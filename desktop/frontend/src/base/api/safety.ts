// The access log, the daily backups and the fields of work.
import { at, type Http, type Run, type Schemas } from './calls'
import type { operations } from './schema'

export type AccessLine = Schemas['AccessLine']
export type AccessQuery = NonNullable<operations['access-log']['parameters']['query']>
export type BackupDestination = Schemas['BackupDestination']
type NewDailyBackup = Schemas['NewDailyBackup']

export const safetyCalls = (client: Http, run: Run) => ({
  accessLog: (query: AccessQuery) => run(client.GET('/api/v0/access', { params: { query } })),
  checkAccessLog: () => run(client.GET('/api/v0/access/check')),
  readers: (c: string, id: string) => run(client.GET('/api/v0/collections/{c}/records/{id}/readers', at({ c, id }))),
  workFields: () => run(client.GET('/api/v0/office/fields')),
  backupAge: () => run(client.GET('/api/v0/office/backup/age')),
  dailyBackups: () => run(client.GET('/api/v0/office/backup/daily')),
  addDailyBackup: (body: NewDailyBackup) => run(client.POST('/api/v0/office/backup/daily', { body })),
  stopDailyBackup: (id: string) => run(client.DELETE('/api/v0/office/backup/daily/{id}', at({ id }))),
  runDailyBackups: () => run(client.POST('/api/v0/office/backup/daily/run')),
})
