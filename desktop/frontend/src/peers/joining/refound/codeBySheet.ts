import type { Api } from '../../../base/api/client'
import { sleep } from '../../../base/api/sleep'
import { protectionCalls } from '../../../machine/keys/protection/calls'

const retryMs = 500
const retries = 60

/** The new sheet gives her a sign-in code once the node has opened again, so she chooses this machine's password. */
export async function codeBySheet(api: Api, code: string, officer: string): Promise<string> {
  for (let tried = 1; ; tried++) {
    try {
      return (await api.with(protectionCalls).recover({ code, officer })).sign_in_code
    } catch (error) {
      if (tried === retries) throw error
      await sleep(retryMs)
    }
  }
}
