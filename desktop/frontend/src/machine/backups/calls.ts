// Daily backups, and those made by hand.
import { at, type Schemas, type Transport } from '../../base/api/calls'

export type BackupDestination = Schemas['BackupDestination']
type NewDailyBackup = Schemas['NewDailyBackup']
export type BackupMade = Schemas['BackupMade']

export const backupsCalls = ({ client, run }: Transport) => ({
  dailyBackups: () => run(client.GET('/api/v0/office/backup/daily')),
  addDailyBackup: (body: NewDailyBackup) => run(client.POST('/api/v0/office/backup/daily', { body })),
  stopDailyBackup: (id: string) => run(client.DELETE('/api/v0/office/backup/daily/{id}', at({ id }))),
  runDailyBackups: () => run(client.POST('/api/v0/office/backup/daily/run')),
  backups: () => run(client.GET('/api/v0/office/backup')),
  backUp: (to: string) => run(client.POST('/api/v0/office/backup', { body: { to } })),
})
