// An office's own list that is still empty offers to fill itself, without leaving the page that needs it.
import { Button, Textarea } from '@mantine/core'
import { useRef, useState } from 'react'
import { newKey } from '../../base/api/idempotency'
import { useApart, useApi, useAtProvince, useNode, useRights, useSchema, useWrite } from '../../base/api/queries'
import type { Right, Values } from '../../base/api/types'
import { useKeptText } from '../../base/drafts/useKeptDraft'
import { useWords } from '../../base/i18n'
import { splitLines } from '../../base/schema/fields'
import { FormDialog } from '../../base/ui/Form'
import css from './fields.module.css'
import { fieldsTexts } from './texts'

type Filling = { collection: string; right: Right; values: (name: string) => Values; proposed: string[] }

/** By the id of the code list. The names of the fields of work are those that the procedures carry. */
const fillings = {
  Thon: { collection: 'hamlets', right: 'write', values: (name) => ({ Ten: name }), proposed: [] },
  BoPhan: {
    collection: 'departments',
    right: 'manage',
    values: (name) => ({ Ten: name }),
    proposed: [
      'Văn phòng HĐND và UBND',
      'Phòng Kinh tế',
      'Phòng Văn hóa - Xã hội',
      'Trung tâm Phục vụ hành chính công',
    ],
  },
  LinhVuc: {
    collection: 'code_items',
    right: 'manage',
    values: (name) => ({ DanhSach: 'LinhVuc', Ma: name, TenVI: name }),
    proposed: [
      'Hộ tịch',
      'Chứng thực',
      'Đất đai',
      'Bảo trợ xã hội',
      'Người có công',
      'Giảm nghèo',
      'Hoạt động xây dựng',
    ],
  },
} satisfies Record<string, Filling>

export type FillableList = keyof typeof fillings

export const fillableLists = Object.keys(fillings) as FillableList[]

/** The list that a register's records are the items of, if it is one of these. */
export const listFilledBy = (collection: string) =>
  fillableLists.find((list) => list !== 'LinhVuc' && fillings[list].collection === collection)

const longestName = 64

/** Stands under an input whose choices come from `list`. It draws nothing unless that is an empty list of these. */
export function EmptyListOffer({ list }: { list: string | null }) {
  const known = fillableLists.find((id) => id === list)
  return known === undefined ? null : <Offer list={known} />
}

export function useIsEmptyList(list: FillableList | undefined): boolean {
  const atProvince = useAtProvince() // It shows its communes' lists, and has none of its own.
  return useSchema().data?.code_lists[list ?? '']?.items.length === 0 && !atProvince
}

function Offer({ list }: { list: FillableList }) {
  const { t } = useWords(fieldsTexts)
  const empty = useIsEmptyList(list)
  const [opened, setOpened] = useState(false)
  // The dialog outlives the offer, because the list stops being empty with its first saved name.
  return (
    <>
      {empty && (
        <div className={css.offer}>
          {t(`firstSteps.${list}.empty`)} <FillButton list={list} open={() => setOpened(true)} />
        </div>
      )}
      {opened && <FillDialog list={list} close={() => setOpened(false)} />}
    </>
  )
}

/** Opens the dialog, or says who can. */
function FillButton({ list, open }: { list: FillableList; open: () => void }) {
  const { t } = useWords(fieldsTexts)
  const { may } = useRights()
  const writes = useNode().data?.read_only === false
  if (!writes) return null
  if (!may(fillings[list].right)) return t('firstSteps.askAdministrator')
  return (
    <Button variant="default" size="compact-sm" onClick={open}>
      {t(`firstSteps.${list}.add`)}
    </Button>
  )
}

const comparable = (name: string) => name.normalize('NFC').toLowerCase().replace(/\s+/g, ' ')

export function FillDialog({ list, close }: { list: FillableList; close: () => void }) {
  const { t } = useWords(fieldsTexts)
  const api = useApi()
  const { collection, values, proposed }: Filling = fillings[list]
  const title = t(`firstSteps.${list}.add`)
  const apart = useApart() // The proposals are a People's Committee's.
  const [typed, setTyped, draft] = useKeptText({ name: `fill.${list}`, title }, apart ? '' : proposed.join('\n'))
  const [wrong, setWrong] = useState<string | null>(null)
  const keys = useRef(new Map<string, string>()) // so that a second try saves no name again
  const save = useWrite(
    [],
    async (names: string[]) => {
      const there = new Set((await api.schema()).code_lists[list]?.items.map(({ label }) => comparable(label.vi)))
      for (const name of names) {
        if (there.has(comparable(name))) continue
        const key = keys.current.get(name) ?? newKey()
        keys.current.set(name, key)
        await api.create(collection, values(name), key)
        there.add(comparable(name))
      }
    },
    {
      onSuccess: () => {
        draft.saved()
        close()
      },
    },
  )
  const submit = () => {
    const names = splitLines(typed.replaceAll('\t', ' '))
    const long = names.find(({ length }) => length > longestName)
    if (names.length === 0) setWrong(t('firstSteps.noName'))
    else if (long !== undefined) setWrong(t('firstSteps.tooLong', { most: longestName, name: long }))
    else save.mutate(names)
  }
  return (
    <FormDialog title={title} draft={draft} onClose={close} onSubmit={submit} mutation={save}>
      <Textarea
        label={t('firstSteps.names')}
        description={t(proposed.length > 0 && !apart ? 'firstSteps.proposed' : 'firstSteps.paste')}
        autosize
        minRows={6}
        maxRows={14}
        data-autofocus
        error={wrong}
        value={typed}
        onChange={(event) => {
          setWrong(null)
          setTyped(event.currentTarget.value)
        }}
      />
    </FormDialog>
  )
}
