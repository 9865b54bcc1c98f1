import { defineTexts } from '../../../base/i18n/catalogue'

export const hamletsFirstTexts = defineTexts({
  hamlets: {
    print_one: 'In cho {{count}} thôn',
    print_other: 'In cho {{count}} thôn',
    printNone: 'In cho các thôn',
    for: { answer: 'In theo thôn, cho trưởng thôn', signature: 'In theo thôn, để ký nhận' },
    notices: { title: 'Báo cho thôn', declined: 'Không muốn báo qua trưởng thôn' },
  },
})
