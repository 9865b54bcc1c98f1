// Loads a part of the page's code. The texts use it too, so it imports nothing that draws.
import { Problem } from '../api/problem'

/** Use it as `load(() => import('./part'))`. It rejects with a `Problem` if the node doesn't give the part. */
export async function load<Module>(importer: () => Promise<Module>): Promise<Module> {
  try {
    return await importer()
  } catch (cause) {
    // The HTML standard prescribes a TypeError for a module that can't be fetched.
    if (!(cause instanceof TypeError)) throw cause
    throw Object.assign(new Problem('unreachable', 0, ''), { cause })
  }
}
