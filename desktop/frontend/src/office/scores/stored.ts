// How the register of score sheets stores a period: 202612 is December, and 202600 the whole year.
export const scoreSteps = { register: 'score_steps', period: 'Ky', officer: 'CanBo' }

/** Returns the period as the pages' addresses have it, such as 2026-12 or 2026. */
export const periodOf = (stored: number) =>
  String(stored)
    .replace(/(\d\d)$/, '-$1')
    .replace(/-00$/, '')
