// The fields of the drafting form. Those that most documents leave as they are stay folded.
import { Select, TagsInput, Textarea } from '@mantine/core'
import { useState } from 'react'
import type { CollectionProps, Rec, Values } from '../../../base/api/types'
import { FieldInput, inputId } from '../../../feature/fields/FieldInput'
import { codeText } from '../../../feature/fields/FieldValue'
import { useWords } from '../../../base/i18n'
import { findField, listOf, splitLines } from '../../../base/schema/fields'
import { Icon } from '../../../base/ui/icons'
import { Card } from '../../../base/ui/Page'
import { useOffered } from '../templates/queries'
import css from './outgoing.module.css'
import {
  needsSignsFor,
  originIn,
  recipientsOf,
  signerFields,
  signerIn,
  signerKey,
  signersOf,
  type Signer,
} from './proposals'
import type { DraftState } from './useDraft'
import { dotted } from '../../../base/format/text'
import { templatesFirstTexts } from '../templates/texts.first'
import { outgoingTexts } from './texts'

type Props = CollectionProps & { form: DraftState; recent: Rec[]; office: Values | undefined }

const folded = ['BoPhan', 'KyHieu', 'HanChe']

export function DraftFields(props: Props) {
  const { t } = useWords(outgoingTexts)
  const { draft, errors, type } = props.form
  const [unfolded, setUnfolded] = useState(false)
  const open = unfolded || folded.some((name) => name in errors)
  return (
    <>
      <Card className={css.fields}>
        <Input {...props} name="Loai" />
        <TemplateInput {...props} />
        <Input {...props} name="TrichYeu" />
        <SignerInput {...props} />
        <NamesInput {...props} name="KinhGui" />
        <NamesInput {...props} name="NoiNhan" />
        {(draft.Loai === 'QĐ' || draft.CanCu !== '') && <Input {...props} name="CanCu" />}
        {open && folded.map((name) => <Input key={name} {...props} name={name} />)}
        <button type="button" className={css.more} aria-expanded={open} onClick={() => setUnfolded(!open)}>
          {t('outgoing.more')} <Icon name={open ? 'up' : 'down'} size={12} />
        </button>
      </Card>
      <Card title={t('outgoing.text')} aside={t('outgoing.textHint')}>
        <Textarea
          id={inputId('NoiDung')}
          aria-label={t('outgoing.text')}
          autosize
          minRows={2}
          maxRows={12}
          value={draft.NoiDung}
          error={errors.NoiDung}
          onChange={(event) => type({ NoiDung: event.currentTarget.value })}
        />
      </Card>
    </>
  )
}

function Input({ schema, collection, form, name }: Props & { name: string }) {
  const field = findField(collection, name)
  if (field === undefined) return null
  return (
    <FieldInput
      collection={collection}
      field={field}
      list={listOf(schema, field)}
      typed={form.draft[name] ?? ''}
      onType={(_, typed) => form.type({ [name]: typed })}
      error={form.errors[name]}
    />
  )
}

function NamesInput({ collection, form, recent, name }: Props & { name: string }) {
  const { t, label } = useWords(outgoingTexts)
  const field = findField(collection, name)
  return (
    <TagsInput
      id={inputId(name)}
      label={field && label(field.label)}
      placeholder={t('outgoing.addName')}
      splitChars={[';', '\n']}
      openOnFocus={false}
      data={recipientsOf(recent)}
      value={splitLines(form.draft[name] ?? '')}
      onChange={(names) => form.type({ [name]: names.join('\n') })}
      error={form.errors[name]}
    />
  )
}

const byKind = 'by kind'

/** It is there once the office or its province has a template for documents, or for what this one answers. */
function TemplateInput({ collection, form }: Props) {
  const { t, label } = useWords(outgoingTexts, templatesFirstTexts)
  const ofDocuments = useOffered(collection.id).data ?? []
  const ofOrigin = useOffered(originIn(collection, form.draft)?.register ?? collection.id).data ?? []
  const own = [...ofDocuments, ...ofOrigin].filter(({ owner }) => owner !== 'stock')
  const names = new Map(own.map(({ id, name }) => [id, label(name)]))
  if (names.size === 0) return null
  const chosen = form.draft.Mau ?? ''
  return (
    <Select
      id={inputId('Mau')}
      label={t('word.template')}
      allowDeselect={false}
      data={[[byKind, t('outgoing.byKind')] as const, ...names].map(([value, name]) => ({ value, label: name }))}
      value={names.has(chosen) ? chosen : byKind}
      onChange={(id) => form.type({ Mau: id === null || id === byKind ? '' : id })}
    />
  )
}

const someoneElse = 'other'

/** One choice sets the name, the title and the authority. They are typed only for somebody who hasn't signed before. */
function SignerInput(props: Props) {
  const { schema, form, recent, office } = props
  const { t, language } = useWords(outgoingTexts)
  const [typing, setTyping] = useState(false)
  const signers = signersOf(recent, office)
  const chosen = signers.find((signer) => signerKey(signer) === signerKey(signerIn(form.draft)))
  const describe = ({ NguoiKy, ChucVu, QuyenHan, ThayCho }: Signer) => {
    const authority = QuyenHan && codeText(schema.code_lists.QuyenHanKy ?? null, QuyenHan, language).toLowerCase()
    return dotted([NguoiKy, ChucVu].filter(Boolean).join(', '), `${authority} ${ThayCho}`.trim())
  }
  const choose = (key: string | null) => {
    const signer = signers.find((known) => signerKey(known) === key)
    setTyping(signer === undefined)
    if (signer !== undefined) form.type(signer)
  }
  if (typing || chosen === undefined || needsSignsFor(form.draft)) {
    const type: DraftState['type'] = (changes) => {
      setTyping(true) // or the fields would vanish once they match a known signer
      form.type(changes)
    }
    return signerFields.map((name) => <Input key={name} {...props} form={{ ...form, type }} name={name} />)
  }
  return (
    <Select
      id={inputId('NguoiKy')}
      label={t('outgoing.signer')}
      allowDeselect={false}
      data={[
        ...signers.map((signer) => ({ value: signerKey(signer), label: describe(signer) })),
        { value: someoneElse, label: t('outgoing.otherSigner') },
      ]}
      value={signerKey(chosen)}
      onChange={choose}
    />
  )
}
