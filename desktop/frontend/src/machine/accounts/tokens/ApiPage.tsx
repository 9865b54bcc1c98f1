// The HTTP API, as the node that serves this page describes it. Nothing comes from elsewhere.
import { Checkbox, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import { useApi } from '../../../base/api/queries'
import { folded } from '../../../base/format/fold'
import { useWords } from '../../../base/i18n'
import { Part } from '../../../base/ui/Part'
import settings from '../../../base/ui/settings.module.css'
import { Loaded } from '../../../base/ui/Page'
import css from './programs.module.css'
import { descriptionPath, type Content, type Description, type Operation, type Shape, tokensCalls } from './calls'
import { tokensTexts } from './texts'

export function ApiPage() {
  const { t } = useWords(tokensTexts)
  const api = useApi(tokensCalls)
  const described = useQuery({ queryKey: ['description'], queryFn: api.description, staleTime: Infinity })
  return (
    <Part
      title={t('settings.api')}
      hint={t('programs.how')}
      action={
        <a href={descriptionPath} download>
          openapi.json
        </a>
      }
    >
      <pre
        className={css.example}
      >{`curl -H "Authorization: Bearer $TOKEN" "${location.origin}/api/v0/changes?since=$POSITION&wait=25"`}</pre>
      <Loaded query={described}>{(doc) => <Operations doc={doc} />}</Loaded>
    </Part>
  )
}

function Operations({ doc }: { doc: Description }) {
  const { t } = useWords(tokensTexts)
  const [typed, setTyped] = useState('')
  const [all, setAll] = useState(false)
  const found = Object.entries(doc.paths)
    .flatMap(([path, methods]) =>
      Object.entries(methods).map(([method, op]) => ({ address: `${method.toUpperCase()} ${path}`, op })),
    )
    .filter(({ op }) => all || op.security?.some((way) => 'token' in way))
    .filter(({ address, op }) => folded(`${address} ${op.summary ?? ''}`).includes(folded(typed.trim())))
  return (
    <>
      <div className={css.bar}>
        <TextInput
          className={settings.find}
          aria-label={t('programs.find')}
          placeholder={t('programs.find')}
          value={typed}
          onChange={(e) => setTyped(e.currentTarget.value)}
        />
        <Checkbox label={t('programs.all')} checked={all} onChange={(e) => setAll(e.currentTarget.checked)} />
      </div>
      {found.length === 0 && <p>{t('programs.nothing')}</p>}
      {doc.tags.map((tag) => {
        const tagged = found.filter(({ op }) => op.tags?.includes(tag.name))
        return (
          tagged.length > 0 && (
            <section key={tag.name} className={css.operations}>
              <h2 lang="en">{tag.name}</h2>
              <p lang="en">{tag.description}</p>
              {tagged.map(({ address, op }) => (
                <Opens
                  key={address}
                  head={
                    <span lang="en">
                      <code>{address}</code> {op.summary}
                    </span>
                  }
                >
                  <Details doc={doc} op={op} />
                </Opens>
              ))}
            </section>
          )
        )
      })}
    </>
  )
}

/** What is inside is made only once it is opened: shapes may hold themselves. */
function Opens({ head, children }: { head: ReactNode; children: ReactNode }) {
  const [open, setOpen] = useState(false)
  return (
    <details onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>{head}</summary>
      {open && children}
    </details>
  )
}

function Details({ doc, op }: { doc: Description; op: Operation }) {
  const { t } = useWords(tokensTexts)
  const parameters = op.parameters ?? []
  const asShape: Shape = {
    properties: Object.fromEntries(parameters.map((p) => [p.name, { ...p.schema, description: p.description ?? '' }])),
    required: parameters.filter((p) => p.required).map((p) => p.name),
  }
  const part = (title: string, of: Content | undefined) =>
    Object.entries(of?.content ?? {}).map(([type, { schema = {} }]) => (
      <section key={title + type}>
        <h3>
          {title} <small>{`${type}, ${typeOf(doc, schema)}`}</small>
        </h3>
        <Fields doc={doc} shape={inner(doc, schema)} />
      </section>
    ))
  return (
    <div className={css.details}>
      {op.description !== undefined && <p lang="en">{op.description}</p>}
      {op['x-codeSamples']?.map(({ source }) => (
        <pre key={source} className={css.example}>
          {source}
        </pre>
      ))}
      {parameters.length > 0 && (
        <section>
          <h3>{t('programs.parameters')}</h3>
          <Fields doc={doc} shape={asShape} />
        </section>
      )}
      {part(t('programs.body'), op.requestBody)}
      {Object.entries(op.responses).flatMap(([status, answer]) =>
        status === 'default' ? [] : part(`${t('programs.answer')} ${status}`, answer),
      )}
    </div>
  )
}

function Fields({ doc, shape }: { doc: Description; shape: Shape }) {
  const { t } = useWords(tokensTexts)
  return (
    <ul>
      {Object.entries(shape.properties ?? {}).map(([name, field]) => {
        const line = (
          <>
            <code>{name}</code>{' '}
            <small>
              {[typeOf(doc, field), ...(shape.required?.includes(name) === true ? [t('programs.required')] : [])].join(
                ', ',
              )}
            </small>{' '}
            <span lang="en">{field.description}</span>
          </>
        )
        const within = inner(doc, field)
        return (
          <li key={name}>
            {within.properties === undefined ? (
              line
            ) : (
              <Opens head={line}>
                <Fields doc={doc} shape={within} />
              </Opens>
            )}
          </li>
        )
      })}
    </ul>
  )
}

const followed = (doc: Description, shape: Shape): Shape =>
  shape.$ref === undefined ? shape : (doc.components.schemas[shape.$ref.replace(/.*\//, '')] ?? {})

/** What the items of a list or the values of a map are; of anything else, itself. */
function inner(doc: Description, shape: Shape): Shape {
  const own = followed(doc, shape)
  const each = own.items ?? own.additionalProperties
  return typeof each === 'object' ? inner(doc, each) : own
}

function typeOf(doc: Description, shape: Shape): string {
  const own = followed(doc, shape)
  if (own.items !== undefined) return `[${typeOf(doc, own.items)}]`
  if (typeof own.additionalProperties === 'object') return `{name: ${typeOf(doc, own.additionalProperties)}}`
  return (own.enum ?? [own.type ?? 'any'].flat()).join(' | ')
}
