// The usual answers about protecting, unlocking and recovering a machine.

export const fakeProtection = (refuse: () => Promise<never>) => ({
  refounding: refuse,
  refound: refuse,
  refoundingBySheet: refuse,
  unlockToRefound: refuse,
  refoundBySheet: refuse,
  machineHolders: () => Promise.resolve([]),
  protection: () => Promise.resolve({ protected: true, demo: false }),
  protect: refuse,
  checklist: () => Promise.resolve({ items: [] }),
  keyHolders: refuse,
  renewSheet: refuse,
  requireProtection: refuse,
  answerRecovery: refuse,
  lockState: () => Promise.resolve({ locked: false, protected: false, proxied: false }),
  unlock: refuse,
  newRecoveryCode: () => Promise.resolve('000014-006697'),
  recoveryRequest: () => Promise.resolve({ request: '', own_sheet: true }),
  officeSheet: () => Promise.resolve({ main: false, visited: false, shares: false, machines: [] }),
  confirmOfficeSheet: refuse,
  machineRecoveryCode: refuse,
})
