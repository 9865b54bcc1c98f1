import { base64Of } from '../../base/api/base64'
import { Problem } from '../../base/api/problem'
import type { Translate } from '../../base/i18n'
import type { importsTexts } from './texts'

const maxMegabytes = 24

/** Reads a list that is sent within a request, and refuses one that the node wouldn't take. */
export async function listContent(file: File, t: Translate<typeof importsTexts>): Promise<string> {
  if (file.size === 0) throw new Problem('invalid', 0, t('communeLists.empty'))
  if (file.size > maxMegabytes << 20) throw new Problem('too_large', 0, t('communeLists.large', { n: maxMegabytes }))
  return base64Of(file)
}
