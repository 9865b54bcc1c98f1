// A wording of attestation, filled in for a made-up citizen as it would be printed today.
import type { Schema } from '../../base/api/types'
import { useNow } from '../../base/api/useNow'
import { officeDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Wording } from '../dossiers/reception/copies/WordingDialog'
import { books, fillWording } from '../dossiers/reception/copies/wording'
import { useInForce } from './inForce'
import css from './setting.module.css'
import { rulesTexts } from './texts'

const citizen = {
  NguoiYeuCau: 'Nguyễn Văn Ví Dụ',
  SoGiayTo: '000000000001',
  GiayTo: 'Hợp đồng thuê nhà',
  BenA: 'Nguyễn Văn Ví Dụ',
  SoGiayToA: '000000000001',
  BenB: 'Trần Thị Mẫu',
  SoGiayToB: '000000000002',
  NguoiThu: 'Lê Thị Tiếp Nhận',
  SoBanGoc: 3,
  SoTo: 2,
  SoTrang: 4,
}

/** `field` is the wording's field in the settings. */
export function WordingExample({ schema, field, wording }: { schema: Schema; field: string; wording: string }) {
  const { t } = useWords(rulesTexts)
  const now = useNow()
  const letterhead = useInForce().data?.find(({ register }) => register === 'office')?.values
  const book = schema.collections.find(({ id }) => books[id]?.setting === field)
  if (now === null || book === undefined) return null
  const own = (name: string, otherwise: string) =>
    String(letterhead?.find((of) => of.field === name)?.value ?? otherwise)
  const office = {
    office: own('TenCoQuan', 'ỦY BAN NHÂN DÂN XÃ VÍ DỤ'),
    signer: `${own('NguoiKy', 'Hoàng Văn Ký')}, ${own('ChucVuNguoiKy', 'Chủ tịch')}`,
  }
  const values = { ...citizen, [book.code ?? '']: `12-1/${officeDay(now).slice(0, 4)}` }
  return (
    <figure className={css.example}>
      <figcaption>
        <small>{t('inForce.example')}</small>
      </figcaption>
      <Wording text={fillWording(wording, book, { values, created_ms: now }, office)} />
    </figure>
  )
}
