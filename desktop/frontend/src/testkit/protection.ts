// The usual answers about protecting, unlocking and recovering a machine.

export const fakeProtection = () => ({
  machineHolders: () => Promise.resolve([]),
  protection: () => Promise.resolve({ protected: true, demo: false }),
  protectionConditions: () => Promise.resolve({ officers: [] }),
  checklist: () => Promise.resolve({ items: [] }),
  lockState: () => Promise.resolve({ locked: false, protected: false, proxied: false }),
  newRecoveryCode: () => Promise.resolve('000014-006697'),
  recoveryRequest: () => Promise.resolve({ request: '', own_sheet: true }),
  officeSheet: () => Promise.resolve({ main: false, visited: false, shares: false, machines: [] }),
})
