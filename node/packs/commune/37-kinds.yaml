# The kinds of outgoing documents, and who may sign them, in the layout of the state.

code_lists:
  # A code is the kind's abbreviation in a symbol. An official letter has none there, so CV is only its code.
  LoaiVanBanDi:
    label: {vi: Loại văn bản đi, en: Kind of outgoing document}
    source: Nghị định 30/2020/NĐ-CP, Điều 7 và Phụ lục III
    confidence: V
    items:
      - {code: CV, label: {vi: Công văn, en: Official letter}}
      - {code: TB, label: {vi: Thông báo, en: Notice}}
      - {code: GM, label: {vi: Giấy mời, en: Invitation}}
      - {code: QĐ, label: {vi: Quyết định, en: Decision}}
      - {code: TTr, label: {vi: Tờ trình, en: Submission}}
      - {code: BC, label: {vi: Báo cáo, en: Report}}
      - {code: BB, label: {vi: Biên bản, en: Minutes}}
      - {code: KH, label: {vi: Kế hoạch, en: Plan}}
      - {code: NQ, label: {vi: Nghị quyết, en: Resolution}}
      - {code: CT, label: {vi: Chỉ thị, en: Directive}}
      - {code: QC, label: {vi: Quy chế, en: Statute}}
      - {code: QyĐ, label: {vi: Quy định, en: Regulation}}
      - {code: TC, label: {vi: Thông cáo, en: Communiqué}}
      - {code: HD, label: {vi: Hướng dẫn, en: Guidance}}
      - {code: CTr, label: {vi: Chương trình, en: Programme}}
      - {code: PA, label: {vi: Phương án, en: Scheme}}
      - {code: ĐA, label: {vi: Đề án, en: Proposal}}
      - {code: DA, label: {vi: Dự án, en: Project}}
      - {code: HĐ, label: {vi: Hợp đồng, en: Contract}}
      - {code: CĐ, label: {vi: Công điện, en: Dispatch}}
      - {code: BGN, label: {vi: Bản ghi nhớ, en: Memorandum}}
      - {code: BTT, label: {vi: Bản thỏa thuận, en: Agreement}}
      - {code: GUQ, label: {vi: Giấy ủy quyền, en: Authorisation}}
      - {code: GGT, label: {vi: Giấy giới thiệu, en: Letter of introduction}}
      - {code: GNP, label: {vi: Giấy nghỉ phép, en: Leave permit}}
      - {code: PG, label: {vi: Phiếu gửi, en: Cover slip}}
      - {code: PC, label: {vi: Phiếu chuyển, en: Transfer slip}}
      - {code: PB, label: {vi: Phiếu báo, en: Advice slip}}

  # A code is what is printed before the body or the office that the signer acts for.
  QuyenHanKy:
    label: {vi: Quyền hạn của người ký, en: Authority to sign}
    source: Nghị định 30/2020/NĐ-CP, Phụ lục I
    confidence: V
    items:
      - {code: TM., label: {vi: Thay mặt, en: On behalf of}}
      - {code: KT., label: {vi: Ký thay, en: For the head}}
      - {code: Q., label: {vi: Quyền, en: Acting}}
      - {code: TL., label: {vi: Thừa lệnh, en: By order of}}
      - {code: TUQ., label: {vi: Thừa ủy quyền, en: By delegation of}}
