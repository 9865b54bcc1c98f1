// The rest of a field: its hint, unit, choices and place, and removing or retiring it.
import { Button, Checkbox, NativeSelect, TextInput } from '@mantine/core'
import { useWords } from '../../../../base/i18n'
import { FieldGrid, FormDialog } from '../../../../base/ui/Form'
import { ChoicesInput, editedChoices, type ChoiceEdits } from './ChoicesInput'
import { byId, hasChoices, hasUnit, moveTo, put, removeField, without } from './edits'
import { useDialogDraft } from './useDialogDraft'
import type { Editing } from './useEditor'
import type { DefinedField } from './calls'
import { editorTexts } from './texts'

type Props = Editing & { field: DefinedField; close: () => void }

type Edits = ChoiceEdits & Pick<DefinedField, 'label' | 'hint' | 'unit'> & { place: number }

/** The unit by which the node knows a calendar year. */
const yearUnit = 'năm dương lịch'

export function FieldDialog({ definition, sent, change, field: opened, close }: Props) {
  const { t } = useWords(editorTexts)
  const name = opened.label || t('editor.newField')
  const [edits, edit, draft] = useDialogDraft<Edits>(definition, `field.${opened.id}.${opened.type}`, name)
  const {
    place = definition.fields.findIndex(({ id }) => id === opened.id),
    listed: _listed,
    lines: _lines,
    ...texts
  } = edits
  const field = { ...opened, ...texts }
  const before = byId(sent?.fields, field.id)
  const choices = editedChoices(opened.choices ?? [], before?.choices ?? [], edits, edit)
  const text = (key: 'label' | 'hint' | 'unit') => ({
    value: field[key] ?? '',
    onChange: ({ currentTarget: { value } }: { currentTarget: HTMLInputElement }) => edit({ [key]: value }),
  })
  const finish = (changed: typeof definition) => {
    change(changed)
    draft.saved()
    close()
  }
  const retire = () => {
    const { counts } = removeField(definition, field.id)
    const retired = field.retired !== true
    const fields = put(definition.fields, { ...field, retired, required: false })
    finish({ ...definition, fields, counts: retired ? counts : definition.counts })
  }
  const places = [
    t('editor.first'),
    ...without(definition.fields, field.id).map(({ label }) => t('editor.after', { label })),
  ]
  return (
    <FormDialog
      size="lg"
      title={`${name} · ${t(`editor.type.${field.type}`)}`}
      onClose={close}
      draft={draft}
      submitLabel={t('editor.done')}
      onSubmit={() =>
        finish({ ...definition, fields: moveTo(definition.fields, { ...field, choices: choices.all }, place) })
      }
      actions={
        before === undefined ? (
          <Button variant="subtle" color="red" onClick={() => finish(removeField(definition, field.id))}>
            {t('editor.removeField')}
          </Button>
        ) : (
          <Button variant="subtle" onClick={retire}>
            {t(field.retired === true ? 'editor.useAgain' : 'editor.retireField')}
          </Button>
        )
      }
    >
      <FieldGrid>
        <TextInput label={t('editor.fieldName')} {...text('label')} />
        <NativeSelect
          label={t('editor.place')}
          data={places.map((label, i) => ({ value: String(i), label }))}
          value={String(place)}
          onChange={(event) => edit({ place: Number(event.currentTarget.value) })}
        />
      </FieldGrid>
      <TextInput label={t('editor.hint')} {...text('hint')} />
      {field.type === 'integer' && (
        <Checkbox
          label={t('editor.isYear')}
          checked={field.unit === yearUnit}
          disabled={before !== undefined}
          onChange={({ currentTarget: { checked } }) => edit({ unit: checked ? yearUnit : '' })}
        />
      )}
      {hasUnit(field.type) && field.unit !== yearUnit && (
        <TextInput
          label={t('editor.unit')}
          description={t('editor.unitHint')}
          disabled={before !== undefined}
          {...text('unit')}
        />
      )}
      {hasChoices(field.type) && <ChoicesInput choices={choices} isStatus={field.type === 'status'} />}
    </FormDialog>
  )
}
