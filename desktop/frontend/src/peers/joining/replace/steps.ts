// Which steps replace a machine. They never restore an identity that is revoked, or is going to be.
import type { replaceTexts } from './texts'

export type Step = keyof typeof replaceTexts.vi.replace.step

export type Situation = {
  /** The machine holds the office's key. */
  main: boolean
  revoked: boolean
  /** The office has joined its province. */
  joined: boolean
  stolen: boolean
  backup: boolean
  /** Another machine of the office still works. */
  survivor: boolean
}

export function stepsFor(situation: Situation): Step[] {
  return chosen(situation).filter((step) => step !== false)
}

function chosen({ main, revoked, joined, stolen, backup, survivor }: Situation): (Step | false)[] {
  const revokeFirst = stolen && !revoked && 'revoke'
  // A broken machine is revoked last, so that its saves on the other machines still count.
  const revokeLast = !stolen && !revoked && 'retire'
  if (!main) return [revokeFirst, stolen && 'passwords', 'add', 'rescue', revokeLast]
  if (backup && !stolen && !revoked) return ['keep', 'restore', joined && 'rejoin', 'finish']
  if (joined) {
    const unsent = backup || revoked || (survivor && stolen)
    return [revokeFirst, 'letter', 'found', 'certify', 'officers', unsent && 'unsent', revokeLast]
  }
  if (survivor) return ['refound', 'passwords', 'addAgain', 'finish']
  return ['foundAlone', backup ? 'moveAll' : 'nothingLeft']
}
