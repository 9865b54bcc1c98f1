// The entry that is being made in the book of signatures or of transactions. The pack says what it asks for.
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../../base/api/queries'
import type { CollectionProps, Rec, Values } from '../../../../base/api/types'
import { useSession } from '../../../../base/ui/session'
import { inputId } from '../../../../feature/fields/FieldInput'
import { FormField } from '../../../../feature/record/FormField'
import { useRecordForm } from '../../../../feature/record/useRecordForm'
import { findField } from '../../../../base/schema/fields'
import { typedNumber } from '../../../../base/schema/numbers'
import { Form } from '../../../../base/ui/Form'
import { Card, Loaded } from '../../../../base/ui/Page'
import css from './copies.module.css'
import type { CopiesFields } from './count'
import { copiesCalls } from './calls'
import { books } from './wording'
import { WordingDialog } from './WordingDialog'

type Props = CollectionProps & { fields: CopiesFields; today: string; onSaved: (record: Rec) => void }

/** The field whose code names the fee that applies. A code without a fee is free. */
const kindField = 'Loai'

export function NewAttestation({ onSaved, ...props }: Props) {
  const { schema, collection, fields, today } = props
  const api = useApi(copiesCalls)
  const fees = useQuery({
    queryKey: ['records', collection.id, 'next', today],
    queryFn: () => api.nextCopy(collection.id, today),
    select: (next) => (next.attestation_fees ?? {}) as Values,
  })
  const [last, setLast] = useState<Rec | null>(null)
  const [printing, setPrinting] = useState(false)
  const saved = (record: Rec) => {
    setLast(record)
    setPrinting(books[collection.id] !== undefined)
    onSaved(record)
  }
  const close = () => {
    setPrinting(false)
    setTimeout(() => document.getElementById(inputId(fields.name))?.focus()) // once the dialog has let go of the focus
  }
  return (
    <>
      <Loaded query={fees}>{(amounts) => <Entry key={last?.id} {...props} fees={amounts} onSaved={saved} />}</Loaded>
      {printing && last !== null && (
        <WordingDialog schema={schema} collection={collection} record={last} close={close} />
      )}
    </>
  )
}

function Entry({ schema, collection, fields, fees, onSaved }: Props & { fees: Values }) {
  const { officer } = useSession().session
  const usual = books[collection.id]?.setting ?? ''
  // The pack stores the fee as an integer. It is typed as money is, with its thousands apart.
  const typedAs = collection.fields.map((field) =>
    field.name === fields.fee ? { ...field, type: 'money' as const } : field,
  )
  const form = useRecordForm(schema, { ...collection, fields: typedAs }, null, onSaved, {
    initial: {
      [fields.officer]: officer.name,
      [fields.fee]: fees[usual] ?? null,
      ...(findField(collection, kindField) === undefined ? {} : { [kindField]: usual }),
    },
  })
  const type = (name: string, typed: string) => {
    form.type(name, typed)
    if (name === kindField && typed !== '')
      form.type(fields.fee, typedNumber({ type: 'money' }, Number(fees[typed] ?? 0)))
  }
  const names = collection.asks ?? [fields.name, fields.paper, fields.fee]
  return (
    <Card>
      <Form {...form.props}>
        <div className={css.entry}>
          {names
            .flatMap((name) => findField(collection, name) ?? [])
            .map((field) => (
              <FormField
                key={field.name}
                schema={schema}
                collection={collection}
                field={field}
                form={{ ...form, type }}
              />
            ))}
        </div>
      </Form>
    </Card>
  )
}
