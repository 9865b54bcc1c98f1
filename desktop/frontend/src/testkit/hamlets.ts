// The test pack with three hamlets, of which Nà Ca was merged into Nà Mẫu.
import type { Schema } from '../base/api/types'
import { schema } from './pack'

const named = (name: string) => ({ vi: name, en: name })

export const withHamlets: Schema = {
  ...schema,
  code_lists: {
    ...schema.code_lists,
    Thon: {
      label: named('Thôn'),
      source: null,
      confidence: null,
      open: true,
      items: [
        { code: 'na-mau', label: named('Nà Mẫu') },
        { code: 'na-ca', label: named('Nà Ca'), successor: 'na-mau' },
        { code: 'dong', label: named('Đông') },
      ],
    },
  },
}
