# Code lists for a dossier's answers and its fee.

code_lists:
  GioiTinh:
    label: {vi: Giới tính, en: Sex}
    source: Tờ khai hộ tịch theo Thông tư 04/2020/TT-BTP, qua nguồn thứ cấp; các mã là của chương trình
    confidence: S
    items:
      - {code: nam, label: {vi: Nam, en: Male}}
      - {code: nu, label: {vi: Nữ, en: Female}}

  # These three are from Luật Hộ tịch, article 11. Other fees have their own, so any reason may be written.
  LyDoMienPhi:
    label: {vi: Lý do miễn phí, en: Reasons for exemption from a fee}
    confidence: "?"
    open: true
    items:
      - {code: Hộ nghèo, label: {vi: Hộ nghèo, en: Poor household}}
      - {code: Gia đình có công, label: {vi: Gia đình có công, en: Family with merit}}
      - {code: Người khuyết tật, label: {vi: Người khuyết tật, en: Person with a disability}}

  DanToc:
    label: {vi: Dân tộc, en: Ethnicity}
    source: Danh mục các dân tộc Việt Nam, chưa đối chiếu bản gốc; mã 55 và 56 là quy ước
    confidence: S
    items:
      - {code: "01", label: {vi: Kinh, en: Kinh}}
      - {code: "02", label: {vi: Tày, en: Tày}}
      - {code: "03", label: {vi: Thái, en: Thái}}
      - {code: "04", label: {vi: Hoa, en: Hoa}}
      - {code: "05", label: {vi: Khơ-me, en: Khmer}}
      - {code: "06", label: {vi: Mường, en: Mường}}
      - {code: "07", label: {vi: Nùng, en: Nùng}}
      - {code: "08", label: {vi: Mông, en: HMông}}
      - {code: "09", label: {vi: Dao, en: Dao}}
      - {code: "10", label: {vi: Gia-rai, en: Gia-rai}}
      - {code: "11", label: {vi: Ngái, en: Ngái}}
      - {code: "12", label: {vi: Ê-đê, en: Ê-đê}}
      - {code: "13", label: {vi: Ba-na, en: Ba-na}}
      - {code: "14", label: {vi: Xơ-đăng, en: Xơ-đăng}}
      - {code: "15", label: {vi: Sán Chay, en: Sán Chay}}
      - {code: "16", label: {vi: Cơ-ho, en: Cơ-ho}}
      - {code: "17", label: {vi: Chăm, en: Chăm}}
      - {code: "18", label: {vi: Sán Dìu, en: Sán Dìu}}
      - {code: "19", label: {vi: Hrê, en: Hrê}}
      - {code: "20", label: {vi: Mnông, en: Mnông}}
      - {code: "21", label: {vi: Ra-glai, en: Ra-glai}}
      - {code: "22", label: {vi: Xtiêng, en: Xtiêng}}
      - {code: "23", label: {vi: Bru-Vân Kiều, en: Bru-Vân Kiều}}
      - {code: "24", label: {vi: Thổ, en: Thổ}}
      - {code: "25", label: {vi: Giáy, en: Giáy}}
      - {code: "26", label: {vi: Cơ-tu, en: Cơ-tu}}
      - {code: "27", label: {vi: Gié Triêng, en: Gié Triêng}}
      - {code: "28", label: {vi: Mạ, en: Mạ}}
      - {code: "29", label: {vi: Khơ-mú, en: Khơ-mú}}
      - {code: "30", label: {vi: Co, en: Co}}
      - {code: "31", label: {vi: Tà-ôi, en: Tà-ôi}}
      - {code: "32", label: {vi: Chơ-ro, en: Chơ-ro}}
      - {code: "33", label: {vi: Kháng, en: Kháng}}
      - {code: "34", label: {vi: Xinh-mun, en: Xinh-mun}}
      - {code: "35", label: {vi: Hà Nhì, en: Hà Nhì}}
      - {code: "36", label: {vi: Chu-ru, en: Chu-ru}}
      - {code: "37", label: {vi: Lào, en: Lào}}
      - {code: "38", label: {vi: La Chí, en: La Chí}}
      - {code: "39", label: {vi: La Ha, en: La Ha}}
      - {code: "40", label: {vi: Phù Lá, en: Phù Lá}}
      - {code: "41", label: {vi: La Hủ, en: La Hủ}}
      - {code: "42", label: {vi: Lự, en: Lự}}
      - {code: "43", label: {vi: Lô Lô, en: Lô Lô}}
      - {code: "44", label: {vi: Chứt, en: Chứt}}
      - {code: "45", label: {vi: Mảng, en: Mảng}}
      - {code: "46", label: {vi: Pà Thẻn, en: Pà Thẻn}}
      - {code: "47", label: {vi: Cơ Lao, en: Cơ Lao}}
      - {code: "48", label: {vi: Cống, en: Cống}}
      - {code: "49", label: {vi: Bố Y, en: Bố Y}}
      - {code: "50", label: {vi: Si La, en: Si La}}
      - {code: "51", label: {vi: Pu Péo, en: Pu Péo}}
      - {code: "52", label: {vi: Brâu, en: Brâu}}
      - {code: "53", label: {vi: Ơ Đu, en: Ơ Đu}}
      - {code: "54", label: {vi: Rơ-măm, en: Rơ-măm}}
      - {code: "55", label: {vi: Người nước ngoài, en: Foreigner}}
      - {code: "56", label: {vi: Không rõ, en: Unknown}}
