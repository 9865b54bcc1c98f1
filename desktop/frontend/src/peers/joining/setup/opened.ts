// Waits for the node of an office that was just founded or joined.
import type { Api } from '../../../base/api/client'
import { sleep } from '../../../base/api/sleep'

const lookMs = 250
const lookTimes = 240

/** The node opens at the address at which this page was served; until it answers, the page asks again. */
export async function opened(api: Api): Promise<void> {
  for (let i = 0; i < lookTimes; i++) {
    const needed = await api.setupNeeded().catch(() => true)
    if (!needed) return
    await sleep(lookMs)
  }
}
