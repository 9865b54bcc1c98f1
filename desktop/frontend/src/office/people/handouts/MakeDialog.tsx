import { Checkbox, Radio, Stack, TextInput } from '@mantine/core'
import { useState } from 'react'
import { newKey } from '../../../base/api/idempotency'
import { useApi, useWrite } from '../../../base/api/queries'
import { showCount } from '../../../base/format/number'
import { useWords } from '../../../base/i18n'
import { FieldGrid, FormDialog } from '../../../base/ui/Form'
import { navigate } from '../../../base/ui/router'
import { handoutsCalls, handoutsKey, type NewHandout, type Source } from './calls'
import { handoutsPaths } from './paths'
import { handoutsTexts } from './texts'

const answers = ['unpaid', 'paid', 'ignored'] as const

export function MakeDialog({ list, n, hasStored = false, close }: Source & { close: () => void }) {
  const { t, language } = useWords(handoutsTexts)
  const [form, setForm] = useState<NewHandout>(() => ({ ...list, key: newKey(), title: '', goods: 'Gạo', unit: 'kg' }))
  const make = useWrite(handoutsKey, useApi(handoutsCalls).makeHandout, {
    onSuccess: ({ id }) => navigate(handoutsPaths.handout(id), { unguarded: true }),
  })
  const ofPeople = list.from === 'residents'
  const input = (name: 'title' | 'money' | 'goods' | 'quantity' | 'unit') => (
    <TextInput
      name={name}
      label={t(`handouts.field.${name}`)}
      data-autofocus={name === 'title' || undefined}
      value={form[name] ?? ''}
      onChange={(event) => setForm({ ...form, [name]: event.currentTarget.value })}
    />
  )
  const each = (name: 'money_each' | 'goods_each') =>
    !ofPeople && (
      <Checkbox
        label={t(`handouts.field.${name}`)}
        checked={form[name] ?? false}
        onChange={(event) => setForm({ ...form, [name]: event.currentTarget.checked })}
      />
    )
  return (
    <FormDialog
      title={t(ofPeople ? 'handouts.makeForPeople' : 'handouts.makeForHomes', { n: showCount(n, language) })}
      onClose={close}
      mutation={make}
      dirty={form.title !== ''}
      onSubmit={() => make.mutate(form)}
    >
      {input('title')}
      {hasStored && (
        <Radio.Group
          label={t('handouts.stored.question')}
          value={form.stored ?? null}
          onChange={(chosen) => setForm({ ...form, stored: answers.find((answer) => answer === chosen) ?? 'unpaid' })}
        >
          <Stack gap="xs" mt="xs">
            {answers.map((answer) => (
              <Radio key={answer} value={answer} label={t(`handouts.stored.${answer}`)} />
            ))}
          </Stack>
        </Radio.Group>
      )}
      {hasStored && form.stored !== 'ignored' && <b>{t('handouts.stored.others')}</b>}
      {input('money')}
      {each('money_each')}
      <FieldGrid>
        {input('goods')}
        {input('quantity')}
        {input('unit')}
      </FieldGrid>
      {each('goods_each')}
    </FormDialog>
  )
}
