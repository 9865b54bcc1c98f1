export const rulesPaths = {
  rules: '/rules',
  /** The form of a new rule. It returns to that kind's page of the settings. */
  newRule: (kind: string) => `/rules?kind=${encodeURIComponent(kind)}`,
  /** The records of a register of the settings. */
  records: (register: string) => `/c/${encodeURIComponent(register)}/all`,
}
