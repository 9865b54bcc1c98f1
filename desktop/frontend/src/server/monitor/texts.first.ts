import { defineTexts } from '../../base/i18n/catalogue'

export const watchFirstTexts = defineTexts({
  settings: {
    sites: 'Khu vực, đường điện, đường truyền',
    sitesHint: 'Để lọc xã theo khu vực I–III, và biết vì sao nhiều xã cùng mất liên lạc.',
  },
  offices: { title: 'Các xã' },
})
