// Who is owed the social pension, and whose payment should be looked at.
import { at, type Schemas, type Transport } from '../../../base/api/calls'

export type Findings = Schemas['Findings']
export type Finding = Schemas['Finding']
export type PensionDecision = Schemas['PensionDecision']
export type PaymentDecision = Schemas['PaymentDecision']
export type ReviewDecision = Schemas['ReviewDecision']
export type CommunePensions = Schemas['CommunePensions']
export type PensionCount = Schemas['PensionCount']

export const benefitsCalls = ({ client, run }: Transport) => ({
  benefits: () => run(client.GET('/api/v0/benefits')),
  pensionCounts: () => run(client.GET('/api/v0/benefits/counts')),
  decidePension: (id: string, body: PensionDecision) =>
    run(client.POST('/api/v0/benefits/residents/{id}', { ...at({ id }), body })),
  decidePayment: (id: string, body: PaymentDecision) =>
    run(client.POST('/api/v0/benefits/payments/{id}', { ...at({ id }), body })),
  decideReview: (id: string, body: ReviewDecision) =>
    run(client.POST('/api/v0/benefits/reviews/{id}', { ...at({ id }), body })),
})
