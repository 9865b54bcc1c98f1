import type { alarmsFirstTexts } from './texts.first'
import type { alarmsTexts } from './texts'

export default {
  settings: {
    alarms: 'Alarms',
    alarmsHint: 'What needs attention is sent by e-mail or webhook, each thing once.',
  },
  alarms: {
    channels: { mail: 'Alarms by e-mail', webhook: 'Alarms by webhook' },
    server: 'Mail server (SMTP)',
    serverHint: 'host:port',
    from: 'Sender',
    to: 'Recipients',
    toHint: 'separated by commas',
    security: 'Encryption',
    plain: 'None',
    user: 'Mail account',
    password: 'Its password',
    kept: 'leave empty to keep it',
    webhook: 'Webhook address',
    test: 'Save and send a test',
    by: { mail: 'The mail server', webhook: 'The webhook' },
    sent: '{{by}} accepted a message at {{at}}.',
    failed: '{{by}} failed at {{at}}. Open alarms will be tried again.',
    metricsOff: '/metrics is off. Make a token to let Prometheus read it.',
    metricsOn: 'Whoever has the token can read /metrics.',
    token: 'Bearer token, shown only once',
    open: 'Make a token',
    renew: 'Replace the token',
    close: 'Switch off',
  },
} satisfies typeof alarmsTexts.vi & typeof alarmsFirstTexts.vi
