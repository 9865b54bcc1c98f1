// Protecting a machine, unlocking it, and recovering it.
import type { Schemas, Transport } from '../../../base/api/calls'

export type RecoverySheet = Schemas['RecoverySheet']
export type ProtectionChange = Schemas['ProtectionChange']
export type OfficeSheet = Schemas['OfficeSheet']
export type KeyHolders = Schemas['KeyHolders']

export const protectionCalls = ({ client, run, anonymous, knock }: Transport) => ({
  protection: () => run(client.GET('/api/v0/protection')),
  protectionConditions: () => run(client.GET('/api/v0/protection/conditions')),
  protect: (body: ProtectionChange) => run(client.POST('/api/v0/protection', { body })),
  checklist: () => run(client.GET('/api/v0/protection/checklist')),
  keyHolders: () => run(client.GET('/api/v0/protection/keys')),
  machineHolders: async () => (await run(client.GET('/api/v0/protection/holders'))).machines,
  renewSheet: (body: ProtectionChange) => run(client.PUT('/api/v0/protection/sheet', { body })),
  officeSheet: () => run(client.GET('/api/v0/protection/office-sheet')),
  confirmOfficeSheet: (body: Schemas['SheetConfirmation']) =>
    run(client.PUT('/api/v0/protection/office-sheet', { body })),
  machineRecoveryCode: (body: { machine: string; sheet: string; request: string; password: string }) =>
    run(client.POST('/api/v0/protection/office-sheet/code', { body })),
  answerRecovery: (body: Schemas['EscrowQuestion']) => run(client.POST('/api/v0/province/recovery', { body })),
  /** Whether the machine waits for a password, whether it is a protected one at all, and how it is reached. */
  lockState: async () => {
    const { locked = false, names_hidden = false, proxied = false } = await knock(anonymous.GET('/api/v0/setup'))
    return { locked, protected: locked || names_hidden, proxied }
  },
  unlock: (body: Schemas['UnlockRequest']) => knock(anonymous.POST('/api/v0/unlock', { body })),
  newRecoveryCode: async () => (await knock(anonymous.GET('/api/v0/recovery/new-code'))).code,
  recoveryRequest: () => knock(anonymous.GET('/api/v0/recovery/request')),
  recover: (body: Schemas['Recovery']) => knock(anonymous.POST('/api/v0/recovery', { body })),
  keys: () => run(client.GET('/api/v0/office/keys')),
})
