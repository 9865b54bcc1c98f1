import type { exportsTexts } from './texts'

export default {
  deleted: { device: 'Machine' },
  sheets: { deleted: '{{register}}, deleted', remark: 'Remark', code: 'Code', phone: 'Telephone', status: 'Status' },
} satisfies typeof exportsTexts.vi
