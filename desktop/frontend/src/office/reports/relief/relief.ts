// What the list of affected households and its dialogs share.
import type { Collection, Schema, Values } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { findField } from '../../../base/schema/fields'
import { valueText } from '../../../feature/fields/FieldValue'
import type { AffectedHousehold } from '../calls'
import { fieldsTexts } from '../../../feature/fields/texts'
import { reportsTexts } from '../texts'
import { reliefTexts } from './texts'

export const damages = 'damages'

export type Pack = { schema: Schema; collection: Collection }

export const valuesOf = ({ values }: { values: unknown }) => values as Values

/** The value by which a new entry names its disaster, since several may begin on one day. */
export const namingOf = (disaster: string | undefined): Values => (disaster ? { Dot: disaster } : {})

export const sumOf = (homes: AffectedHousehold[], field: string) =>
  homes.reduce((sum, { values }) => sum + Number(values[field] ?? 0), 0)

export const damageFields = 'Chet MatTich BiThuong Nha SoTan Lua HoaMau Ao GiaSuc GiaCam'.split(' ')

/** Writes out a household's or an entry's values. */
export function useTexts({ schema, collection }: Pack) {
  const words = useWords(fieldsTexts, reportsTexts)
  const { language } = words
  const heading = (name: string) => findField(collection, name)?.label[language] ?? name
  const text = (of: { values: unknown } & Pick<AffectedHousehold, 'ranges'>, name: string) => {
    const range = of.ranges?.[name]
    if (range) return words.t('reports.storm.range', { ...range })
    const field = findField(collection, name)
    return (field && valueText(schema, field, valuesOf(of)[name], language, words.t)) ?? ''
  }
  /** A zero or a "no" is left out, except in the fields that `evenZero` names. */
  const describe = (of: { values: unknown }, names: string[], evenZero: string[] = []) =>
    names
      .filter((name) => Boolean(evenZero.includes(name) ? text(of, name) : valuesOf(of)[name]))
      .map((name) => (valuesOf(of)[name] === true ? heading(name) : `${heading(name)}: ${text(of, name)}`))
      .join('; ')
  return { heading, text, describe }
}

/** A smaller sum was probably meant in millions or thousands, and a larger area in square metres. */
const leastDong = 10_000
const mostHectares = 30

/** Returns a function that finds those of a household's values that were probably written in another unit. */
export function useUnitDoubts(pack: Pack) {
  const { t } = useWords(reliefTexts)
  const { describe } = useTexts(pack)
  return (values: Values) =>
    pack.collection.fields.flatMap(({ name, type }) => {
      const n = Number(values[name] ?? 0)
      const odd = type === 'money' ? n !== 0 && n < leastDong : type === 'decimal' && (n < 0 || n > mostHectares)
      return odd
        ? [{ key: `${name} ${n}`, input: name, says: t('relief.oddUnit', { value: describe({ values }, [name]) }) }]
        : []
    })
}
