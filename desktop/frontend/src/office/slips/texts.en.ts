import type { slipsTexts } from './texts'

export default { reception: { slips: 'Prepared slips', printAgain: 'Print again' } } satisfies typeof slipsTexts.vi
