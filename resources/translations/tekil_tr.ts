<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="tr" sourcelanguage="en">
<context>
    <name>AccountColumns</name>
    <message>
        <source>Owner</source>
        <translation>Sahibi</translation>
    </message>
    <message>
        <source>Reserved</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>Available</source>
        <translation>Kullanılabilir</translation>
    </message>
    <message>
        <source>No.</source>
        <translation>No</translation>
    </message>
</context>
<context>
    <name>AccountWords</name>
    <message>
        <source>funding</source>
        <translation>fonlama</translation>
    </message>
    <message>
        <source>customer</source>
        <translation>müşteri</translation>
    </message>
    <message>
        <source>merchant</source>
        <translation>işyeri</translation>
    </message>
    <message>
        <source>system</source>
        <translation>sistem</translation>
    </message>
    <message>
        <source>open</source>
        <translation>açık</translation>
    </message>
    <message>
        <source>closed</source>
        <translation>kapalı</translation>
    </message>
    <message>
        <source>charge</source>
        <translation>tahsilat</translation>
    </message>
    <message>
        <source>reversal</source>
        <translation>ters kayıt</translation>
    </message>
    <message>
        <source>plain account, may be overdrawn</source>
        <translation>yalın hesap, eksiye düşebilir</translation>
    </message>
    <message>
        <source>plain account, may not be overdrawn</source>
        <translation>yalın hesap, eksiye düşemez</translation>
    </message>
    <message>
        <source>none active</source>
        <translation>aktif bloke yok</translation>
    </message>
    <message>
        <source>more than %1 active, %2</source>
        <translation>%1 adetten çok aktif, %2</translation>
    </message>
    <message numerus="yes">
        <source>%n active, %1</source>
        <comment>reservations and their sum</comment>
        <translation>
            <numerusform>%n aktif, %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n ended lately</source>
        <comment>reservations</comment>
        <translation>
            <numerusform>son biten %n</numerusform>
        </translation>
    </message>
    <message>
        <source>proof only: payment is %1</source>
        <translation>yalnız kanıtla: ödeme %1</translation>
    </message>
    <message>
        <source>payment is %1</source>
        <translation>ödeme %1</translation>
    </message>
    <message>
        <source>completed %1</source>
        <translation>tamamlandı %1</translation>
    </message>
    <message>
        <source>released %1</source>
        <translation>serbest bırakıldı %1</translation>
    </message>
    <message>
        <source>Running balance equals the stored balance %1</source>
        <translation>Yürüyen bakiye saklanan bakiyeye eşit: %1</translation>
    </message>
    <message>
        <source>The books do not balance here: the stored balance %1 is not what the entries say</source>
        <translation>Defterler burada tutmuyor: saklanan bakiye %1 kayıtların dediği değil</translation>
    </message>
    <message>
        <source>The stored balance %1 is not what the entries say: %2</source>
        <translation>Saklanan bakiye %1, kayıtların dediği %2</translation>
    </message>
    <message>
        <source>The entries are being added up anew</source>
        <translation>Kayıtlar yeniden toplanıyor</translation>
    </message>
    <message>
        <source>Not checked now: no engine has added up its entries lately</source>
        <translation>Şu an denetlenmedi: kayıtlarını son zamanda toplayan motor yok</translation>
    </message>
    <message>
        <source>“%1” is not a field; there are account, owner, kind, currency and state.</source>
        <translation>“%1” bir alan değil; account, owner, kind, currency ve state vardır.</translation>
    </message>
    <message>
        <source>“%1:” wants a value after the colon.</source>
        <translation>“%1:” iki noktadan sonra bir değer ister.</translation>
    </message>
    <message>
        <source>“%1” is not an account; write 101 or 101..199.</source>
        <translation>“%1” bir hesap değil; 101 ya da 101..199 yazın.</translation>
    </message>
    <message>
        <source>“%1” is not a kind: customer, merchant or system.</source>
        <translation>“%1” bir tür değil: müşteri, işyeri ya da sistem.</translation>
    </message>
    <message>
        <source>“%1” is not a currency.</source>
        <translation>“%1” bir para birimi değil.</translation>
    </message>
    <message>
        <source>“%1” is not a state: open or closed.</source>
        <translation>“%1” bir durum değil: açık ya da kapalı.</translation>
    </message>
    <message>
        <source>“%1” says again what another word says.</source>
        <translation>“%1” başka bir sözcüğün dediğini yineliyor.</translation>
    </message>
    <message>
        <source>Write a day, or a day and a time: 2026-03-04 14:00.</source>
        <translation>Bir gün ya da gün ve saat yazın: 04.03.2026 14:00.</translation>
    </message>
    <message>
        <source>This has not come yet.</source>
        <translation>Bu daha gelmedi.</translation>
    </message>
    <message>
        <source>failed %1: %2</source>
        <comment>when and why</comment>
        <translation>başarısız %1: %2</translation>
    </message>
    <message>
        <source>resolution</source>
        <translation>çözüm</translation>
    </message>
    <message>
        <source>transfer</source>
        <translation>aktarım</translation>
    </message>
    <message>
        <source>write-off</source>
        <translation>zarar yazma</translation>
    </message>
    <message>
        <source>sharded in %1, may not be overdrawn</source>
        <translation>%1 parçalı, eksiye düşemez</translation>
    </message>
    <message>
        <source>append-only, all credits folded</source>
        <translation>yalnız eklenen, tüm alacaklar katlandı</translation>
    </message>
    <message>
        <source>closed since %1</source>
        <translation>%1 tarihinden beri kapalı</translation>
    </message>
    <message>
        <source>refund is %1</source>
        <translation>iade %1</translation>
    </message>
    <message>
        <source>refunded %1</source>
        <translation>iade edildi %1</translation>
    </message>
    <message>
        <source>hot, %1 postings</source>
        <comment>how many a second</comment>
        <translation>sıcak, %1 kayıt</translation>
    </message>
    <message>
        <source>clearing</source>
        <translation>takas</translation>
    </message>
    <message>
        <source>suspense</source>
        <translation>askı</translation>
    </message>
    <message>
        <source>losses</source>
        <translation>zararlar</translation>
    </message>
    <message>
        <source>append-only, %1 of it not folded in yet</source>
        <translation>yalnız eklenen, bunun %1 kadarı henüz katlanmadı</translation>
    </message>
    <message numerus="yes">
        <source>%1 entries</source>
        <translation>
            <numerusform>%1 kayıt</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 checked %2</source>
        <comment>entries, and when</comment>
        <translation>%1 denetlendi %2</translation>
    </message>
    <message>
        <source>adjustment</source>
        <translation>düzeltme</translation>
    </message>
    <message>
        <source>chargeback</source>
        <translation>ters ibraz</translation>
    </message>
    <message>
        <source>failed refund</source>
        <translation>başarısız iade</translation>
    </message>
</context>
<context>
    <name>ActWords</name>
    <message>
        <source>It came without an id of its own.</source>
        <translation>Kendi kimliği olmadan geldi.</translation>
    </message>
    <message>
        <source>This is an error of the program: report it.</source>
        <translation>Bu bir program hatasıdır: bildirin.</translation>
    </message>
    <message>
        <source>Its id was used for something else.</source>
        <translation>Kimliği başka bir şey için kullanılmış.</translation>
    </message>
    <message>
        <source>Your login is no person of this database.</source>
        <translation>Kullanıcınız bu veritabanının bir kişisi değil.</translation>
    </message>
    <message>
        <source>Ask an admin to make one.</source>
        <translation>Bir yöneticiden tanımlamasını isteyin.</translation>
    </message>
    <message>
        <source>Your login is disabled.</source>
        <translation>Kullanıcınız devre dışı.</translation>
    </message>
    <message>
        <source>Ask an admin to enable it.</source>
        <translation>Bir yöneticiden etkinleştirmesini isteyin.</translation>
    </message>
    <message>
        <source>Your role may not do that.</source>
        <translation>Rolünüz bunu yapamaz.</translation>
    </message>
    <message>
        <source>Ask a person whose role may.</source>
        <translation>Rolü uygun bir kişiden isteyin.</translation>
    </message>
    <message>
        <source>The database does not know this kind of act.</source>
        <translation>Veritabanı bu işlem türünü tanımıyor.</translation>
    </message>
    <message>
        <source>Update the older one of console and database.</source>
        <translation>Konsol ile veritabanından eski olanı güncelleyin.</translation>
    </message>
    <message>
        <source>This kind of act is not available here yet.</source>
        <translation>Bu işlem türü burada henüz kullanılamıyor.</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Hiçbir şey değiştirilmedi.</translation>
    </message>
    <message>
        <source>What it is about is not there.</source>
        <translation>Konusu burada yok.</translation>
    </message>
    <message>
        <source>Read the record again with F5.</source>
        <translation>Kaydı F5 ile yeniden okuyun.</translation>
    </message>
    <message>
        <source>There is no such request.</source>
        <translation>Böyle bir talep yok.</translation>
    </message>
    <message>
        <source>Read the list again with F5.</source>
        <translation>Listeyi F5 ile yeniden okuyun.</translation>
    </message>
    <message>
        <source>Its state does not allow that any more.</source>
        <translation>Durumu buna artık izin vermiyor.</translation>
    </message>
    <message>
        <source>Look at its state: what was asked for may have happened already.</source>
        <translation>Durumuna bakın: talep edilen zaten olmuş olabilir.</translation>
    </message>
    <message>
        <source>It is so already.</source>
        <translation>Zaten öyle.</translation>
    </message>
    <message>
        <source>There is nothing to do.</source>
        <translation>Yapılacak bir şey yok.</translation>
    </message>
    <message>
        <source>This change cannot be made.</source>
        <translation>Bu değişiklik yapılamaz.</translation>
    </message>
    <message>
        <source>Look at what the value may be.</source>
        <translation>Değerin ne olabileceğine bakın.</translation>
    </message>
    <message>
        <source>The amount does not fit this act.</source>
        <translation>Tutar bu işleme uymuyor.</translation>
    </message>
    <message>
        <source>Write another amount.</source>
        <translation>Başka bir tutar yazın.</translation>
    </message>
    <message>
        <source>The amount is more than is left.</source>
        <translation>Tutar kalandan fazla.</translation>
    </message>
    <message>
        <source>Write what is left, or less.</source>
        <translation>Kalanı ya da daha azını yazın.</translation>
    </message>
    <message>
        <source>The account it is taken from has too little.</source>
        <translation>Alınacağı hesapta yeterli para yok.</translation>
    </message>
    <message>
        <source>Ask for less, or wait until money has come in.</source>
        <translation>Daha azını talep edin ya da para gelene kadar bekleyin.</translation>
    </message>
    <message>
        <source>A request to the provider may still be under way.</source>
        <translation>Sağlayıcıya giden bir istek hâlâ yolda olabilir.</translation>
    </message>
    <message>
        <source>Wait some minutes until it cannot be, and ask again.</source>
        <translation>Olamayacağı ana kadar birkaç dakika bekleyip yeniden talep edin.</translation>
    </message>
    <message>
        <source>The reason is none for this act.</source>
        <translation>Gerekçe bu işlem için geçerli değil.</translation>
    </message>
    <message>
        <source>Choose another reason.</source>
        <translation>Başka bir gerekçe seçin.</translation>
    </message>
    <message>
        <source>A text is missing.</source>
        <translation>Bir metin eksik.</translation>
    </message>
    <message>
        <source>Write some words for the other person.</source>
        <translation>Diğer kişi için birkaç söz yazın.</translation>
    </message>
    <message>
        <source>The text is too long, or has signs that cannot be shown.</source>
        <translation>Metin çok uzun ya da gösterilemeyen işaretler içeriyor.</translation>
    </message>
    <message>
        <source>Make it shorter.</source>
        <translation>Kısaltın.</translation>
    </message>
    <message>
        <source>This act needs evidence.</source>
        <translation>Bu işlem kanıt ister.</translation>
    </message>
    <message>
        <source>Say what proves it, or attach a file.</source>
        <translation>Neyin kanıtladığını yazın ya da dosya ekleyin.</translation>
    </message>
    <message>
        <source>The evidence could not be read.</source>
        <translation>Kanıt okunamadı.</translation>
    </message>
    <message>
        <source>Attach it anew.</source>
        <translation>Yeniden ekleyin.</translation>
    </message>
    <message>
        <source>The file is not there.</source>
        <translation>Dosya burada yok.</translation>
    </message>
    <message>
        <source>The file is no PDF, PNG or CSV of at most 10 MiB.</source>
        <translation>Dosya en çok 10 MiB&apos;lik bir PDF, PNG ya da CSV değil.</translation>
    </message>
    <message>
        <source>Attach another file.</source>
        <translation>Başka bir dosya ekleyin.</translation>
    </message>
    <message>
        <source>It has changed since you looked at it.</source>
        <translation>Siz baktıktan sonra değişti.</translation>
    </message>
    <message>
        <source>Nothing was changed. Look at what it is now, then decide again.</source>
        <translation>Hiçbir şey değiştirilmedi. Şimdiki hâline bakıp yeniden karar verin.</translation>
    </message>
    <message>
        <source>The same was asked for already, and is not over.</source>
        <translation>Aynısı zaten talep edilmiş ve bitmemiş.</translation>
    </message>
    <message>
        <source>Follow that request under Approvals.</source>
        <translation>O talebi Onaylar sayfasında izleyin.</translation>
    </message>
    <message>
        <source>The database does not know this decision.</source>
        <translation>Veritabanı bu kararı tanımıyor.</translation>
    </message>
    <message>
        <source>You made this request; another person must decide.</source>
        <translation>Bu talebi siz yaptınız; başka biri karar vermeli.</translation>
    </message>
    <message>
        <source>You can withdraw it.</source>
        <translation>Geri çekebilirsiniz.</translation>
    </message>
    <message>
        <source>It is about you; another person must decide.</source>
        <translation>Sizinle ilgili; başka biri karar vermeli.</translation>
    </message>
    <message>
        <source>Leave it to another decider.</source>
        <translation>Başka bir karar verene bırakın.</translation>
    </message>
    <message>
        <source>You have decided this already.</source>
        <translation>Buna zaten karar verdiniz.</translation>
    </message>
    <message>
        <source>Another decider must follow.</source>
        <translation>Bir karar veren daha gerekir.</translation>
    </message>
    <message>
        <source>It does not wait for a decision any more.</source>
        <translation>Artık karar beklemiyor.</translation>
    </message>
    <message>
        <source>Look at what became of it.</source>
        <translation>Ne olduğuna bakın.</translation>
    </message>
    <message>
        <source>It has expired. Nothing has moved.</source>
        <translation>Süresi doldu. Para hareketi olmadı.</translation>
    </message>
    <message>
        <source>Whoever still wants it asks again.</source>
        <translation>Hâlâ isteyen yeniden talep eder.</translation>
    </message>
    <message>
        <source>The request has changed since you looked at it.</source>
        <translation>Talep siz baktıktan sonra değişti.</translation>
    </message>
    <message>
        <source>Look at it again, then decide.</source>
        <translation>Yeniden bakın, sonra karar verin.</translation>
    </message>
    <message>
        <source>What you saw is not what was asked for.</source>
        <translation>Gördüğünüz, talep edilen değil.</translation>
    </message>
    <message>
        <source>Read it again with F5, then decide.</source>
        <translation>F5 ile yeniden okuyun, sonra karar verin.</translation>
    </message>
    <message>
        <source>The amount is above what your role may approve.</source>
        <translation>Tutar rolünüzün onaylayabileceğinin üzerinde.</translation>
    </message>
    <message>
        <source>Leave it to a person with a higher limit.</source>
        <translation>Sınırı daha yüksek bir kişiye bırakın.</translation>
    </message>
    <message>
        <source>Whoever asked is disabled, or may not ask any more.</source>
        <translation>Talep eden devre dışı ya da artık talep edemez.</translation>
    </message>
    <message>
        <source>Nothing has moved. Another person must ask for it.</source>
        <translation>Para hareketi olmadı. Başka biri talep etmeli.</translation>
    </message>
    <message>
        <source>Somebody who approved is disabled, or may not decide any more.</source>
        <translation>Onaylayanlardan biri devre dışı ya da artık karar veremez.</translation>
    </message>
    <message>
        <source>Nothing has moved. It must be asked for again.</source>
        <translation>Para hareketi olmadı. Yeniden talep edilmeli.</translation>
    </message>
    <message>
        <source>Somebody else asked for it.</source>
        <translation>Bunu başka biri talep etti.</translation>
    </message>
    <message>
        <source>Only they can withdraw it.</source>
        <translation>Yalnızca o geri çekebilir.</translation>
    </message>
    <message>
        <source>Somebody else works on it.</source>
        <translation>Üzerinde başka biri çalışıyor.</translation>
    </message>
    <message>
        <source>Ask them to hand it over.</source>
        <translation>Devretmesini isteyin.</translation>
    </message>
    <message>
        <source>It is not with you.</source>
        <translation>Sizde değil.</translation>
    </message>
    <message>
        <source>Take it first.</source>
        <translation>Önce üstlenin.</translation>
    </message>
    <message>
        <source>There is no such person who may work on it.</source>
        <translation>Üzerinde çalışabilecek böyle bir kişi yok.</translation>
    </message>
    <message>
        <source>Choose another person.</source>
        <translation>Başka bir kişi seçin.</translation>
    </message>
    <message>
        <source>This provider cannot be asked.</source>
        <translation>Bu sağlayıcıya sorulamaz.</translation>
    </message>
    <message>
        <source>Its settlement file or two people with evidence end it.</source>
        <translation>Mutabakat dosyası ya da kanıtlı iki kişi sonuçlandırır.</translation>
    </message>
    <message>
        <source>It was asked a moment ago.</source>
        <translation>Az önce soruldu.</translation>
    </message>
    <message>
        <source>Wait a little for its answer.</source>
        <translation>Yanıtı için biraz bekleyin.</translation>
    </message>
    <message>
        <source>An alarm is shelved for a minute to eight hours.</source>
        <translation>Bir alarm bir dakika ile sekiz saat arası ertelenir.</translation>
    </message>
    <message>
        <source>Choose an end within eight hours.</source>
        <translation>Sekiz saat içinde bir bitiş seçin.</translation>
    </message>
    <message>
        <source>The books refused it.</source>
        <translation>Defter bunu kabul etmedi.</translation>
    </message>
    <message>
        <source>Nothing has moved. Look at the account it is about.</source>
        <translation>Para hareketi olmadı. İlgili hesaba bakın.</translation>
    </message>
    <message>
        <source>The provider declined it.</source>
        <translation>Sağlayıcı reddetti.</translation>
    </message>
    <message>
        <source>Nothing has moved. Ask the provider why.</source>
        <translation>Para hareketi olmadı. Nedenini sağlayıcıya sorun.</translation>
    </message>
    <message>
        <source>This content was imported before.</source>
        <translation>Bu içerik daha önce içe aktarıldı.</translation>
    </message>
    <message>
        <source>Nothing was changed. Look at that file.</source>
        <translation>Hiçbir şey değişmedi. O dosyaya bakın.</translation>
    </message>
    <message>
        <source>The file is larger than 128 MiB.</source>
        <translation>Dosya 128 MiB&apos;den büyük.</translation>
    </message>
    <message>
        <source>Pack it with gzip or zip, or put it into the provider&apos;s folder.</source>
        <translation>Dosyayı gzip ya da zip ile sıkıştırın ya da sağlayıcının klasörüne koyun.</translation>
    </message>
    <message>
        <source>What was sent is not in its form.</source>
        <translation>Gönderilen, beklenen biçimde değil.</translation>
    </message>
    <message>
        <source>Give the file a shorter name, or report it as an error of the program.</source>
        <translation>Dosyaya daha kısa bir ad verin ya da program hatası olarak bildirin.</translation>
    </message>
    <message>
        <source>Parts of the file did not arrive.</source>
        <translation>Dosyanın bazı parçaları ulaşmadı.</translation>
    </message>
    <message>
        <source>Send it again: only what is missing is sent.</source>
        <translation>Yeniden gönderin: yalnızca eksik olan gönderilir.</translation>
    </message>
    <message>
        <source>What arrived is not the file that was announced.</source>
        <translation>Ulaşan, bildirilen dosya değil.</translation>
    </message>
    <message>
        <source>The file may have changed meanwhile. Send it again.</source>
        <translation>Dosya bu arada değişmiş olabilir. Yeniden gönderin.</translation>
    </message>
    <message>
        <source>You have too much open already.</source>
        <translation>Zaten çok fazla açık işiniz var.</translation>
    </message>
    <message>
        <source>End something first, or wait until it has ended.</source>
        <translation>Önce bir şeyi sonlandırın ya da bitmesini bekleyin.</translation>
    </message>
    <message>
        <source>The name has signs that it may not have.</source>
        <translation>Adda bulunmaması gereken işaretler var.</translation>
    </message>
    <message>
        <source>Write 1 to 63 of a-z, 0-9 and -, with a letter or a digit first.</source>
        <translation>a-z, 0-9 ve - işaretlerinden 1 ile 63 arası yazın; ilki harf ya da rakam olsun.</translation>
    </message>
    <message>
        <source>A profile that is shipped has this name.</source>
        <translation>Programla gelen bir profil bu adı taşıyor.</translation>
    </message>
    <message>
        <source>Choose another name.</source>
        <translation>Başka bir ad seçin.</translation>
    </message>
    <message>
        <source>You brought the file; another person must decide.</source>
        <translation>Dosyayı siz getirdiniz; başka biri karar vermeli.</translation>
    </message>
    <message>
        <source>Done: %1.</source>
        <comment>what was done</comment>
        <translation>Yapıldı: %1.</translation>
    </message>
    <message>
        <source>The amount needs one more decider.</source>
        <translation>Tutar bir karar veren daha ister.</translation>
    </message>
    <message>
        <source>It was refused: %1.</source>
        <translation>Kabul edilmedi: %1.</translation>
    </message>
    <message>
        <source>Sending: %1.</source>
        <translation>Gönderiliyor: %1.</translation>
    </message>
    <message>
        <source>Outcome not known, checking: %1.</source>
        <translation>Sonuç bilinmiyor, soruluyor: %1.</translation>
    </message>
    <message>
        <source>It was sent at %1. It is not sent again.</source>
        <translation>%1 saatinde gönderildi. Yeniden gönderilmez.</translation>
    </message>
    <message>
        <source>Not sent: %1.</source>
        <translation>Gönderilmedi: %1.</translation>
    </message>
    <message>
        <source>There was no connection. Nothing was done.</source>
        <translation>Bağlantı yoktu. Hiçbir şey yapılmadı.</translation>
    </message>
    <message>
        <source>It did not arrive: %1.</source>
        <translation>Ulaşmadı: %1.</translation>
    </message>
    <message>
        <source>It was sent at %1, and nothing was done. Do it again if it is wanted.</source>
        <translation>%1 saatinde gönderildi ve hiçbir şey yapılmadı. İsteniyorsa yeniden yapın.</translation>
    </message>
    <message>
        <source>It was sent at %1, and nothing was done. It may be sent again.</source>
        <translation>%1 saatinde gönderildi ve hiçbir şey yapılmadı. Yeniden gönderilebilir.</translation>
    </message>
    <message>
        <source>Something else worked on it just now.</source>
        <translation>Şu anda başka bir işlem üzerinde çalışıyordu.</translation>
    </message>
    <message>
        <source>Nothing was changed. Try again.</source>
        <translation>Hiçbir şey değiştirilmedi. Yeniden deneyin.</translation>
    </message>
    <message>
        <source>The database could not do it.</source>
        <translation>Veritabanı bunu yapamadı.</translation>
    </message>
    <message>
        <source>Nothing was changed. It said: %1</source>
        <translation>Hiçbir şey değiştirilmedi. Şunu söyledi: %1</translation>
    </message>
    <message>
        <source>support</source>
        <translation>destek</translation>
    </message>
    <message>
        <source>operations</source>
        <translation>operasyon</translation>
    </message>
    <message>
        <source>finance</source>
        <translation>finans</translation>
    </message>
    <message>
        <source>auditor</source>
        <translation>denetçi</translation>
    </message>
    <message>
        <source>admin</source>
        <translation>yönetici</translation>
    </message>
    <message>
        <source>Your role (%1) does not decide; finance does.</source>
        <translation>Rolünüz (%1) karar vermez; finans verir.</translation>
    </message>
    <message>
        <source>Your role (%1) only reads; operations and finance act.</source>
        <translation>Rolünüz (%1) yalnızca okur; operasyon ve finans işlem yapar.</translation>
    </message>
    <message>
        <source>%1 works on it.</source>
        <comment>a person</comment>
        <translation>Üzerinde %1 çalışıyor.</translation>
    </message>
    <message>
        <source>Ask %1 to hand it over.</source>
        <translation>%1 kişisinden devretmesini isteyin.</translation>
    </message>
    <message>
        <source>The operator is not bound to its database login.</source>
        <translation>Operatör, veritabanı kullanıcısına bağlı değil.</translation>
    </message>
    <message>
        <source>Ask the administrator to run tekild server restored.</source>
        <translation>Yöneticiden tekild server restored komutunu çalıştırmasını isteyin.</translation>
    </message>
    <message>
        <source>PostgreSQL refused to change the login&apos;s rights.</source>
        <translation>PostgreSQL, kullanıcının yetkilerinin değiştirilmesine izin vermedi.</translation>
    </message>
    <message>
        <source>Ask the administrator to run tekild server restored as a superuser.</source>
        <translation>Yöneticiden tekild server restored komutunu süper kullanıcı olarak çalıştırmasını isteyin.</translation>
    </message>
    <message>
        <source>A settlement file contradicts this.</source>
        <translation>Bir mutabakat dosyası bununla çelişiyor.</translation>
    </message>
    <message>
        <source>Apply or reject that file first.</source>
        <translation>Önce o dosyayı uygulayın veya reddedin.</translation>
    </message>
</context>
<context>
    <name>ActionKinds</name>
    <message>
        <source>Match by hand</source>
        <translation>Elle eşleştir</translation>
    </message>
    <message>
        <source>Take the %1 that came to the bank account as the payout of %2.</source>
        <comment>an amount, a case</comment>
        <translation>Banka hesabına gelen %1, %2 için beklenen para sayılır.</translation>
    </message>
    <message>
        <source>Take the charge of %1 at %2 that case %3 is about as that of invoice %4.</source>
        <translation>%3 numaralı vakadaki %1 tutarlı %2 tahsilatı, %4 faturasınınki sayılsın.</translation>
    </message>
    <message>
        <source>Match to a deposit…</source>
        <translation>Yatırmayla eşleştir…</translation>
    </message>
    <message>
        <source>Match to a payment…</source>
        <translation>Ödemeyle eşleştir…</translation>
    </message>
    <message>
        <source>Request a match</source>
        <translation>Eşleştirme iste</translation>
    </message>
    <message>
        <source>%1 at %2 belongs to %3.</source>
        <comment>an amount, a provider, a reference</comment>
        <translation>%2, %1: karşılığı %3.</translation>
    </message>
    <message>
        <source>Request match of %1</source>
        <translation>%1 eşleştirmesini iste</translation>
    </message>
    <message>
        <source>Charge given back</source>
        <translation>Geri verilen tahsilat</translation>
    </message>
    <message>
        <source>Take the charge of %1 that case %2 is about as given back by its provider. Nothing is posted.</source>
        <translation>%2 numaralı vakanın konusu olan %1 tutarındaki tahsilat, sağlayıcısı geri vermiş sayılır. Kayıt yazılmaz.</translation>
    </message>
    <message>
        <source>It was given back…</source>
        <translation>Geri verildi…</translation>
    </message>
    <message>
        <source>Request: the charge was given back</source>
        <translation>Talep: tahsilat geri verildi</translation>
    </message>
    <message>
        <source>%1 has given back the charge that this case is about. No payment here is changed.</source>
        <translation>%1, bu vakanın konusu olan tahsilatı geri verdi. Buradaki hiçbir ödeme değişmez.</translation>
    </message>
    <message>
        <source>Request: it was given back</source>
        <translation>Talep et: geri verildi</translation>
    </message>
    <message>
        <source>Resolve as charged</source>
        <translation>Tahsil edildi olarak sonuçlandır</translation>
    </message>
    <message>
        <source>Take invoice %1 as charged at %2: %3 goes from account %4 to %5 collection (%6).</source>
        <translation>%1 numaralı fatura %2 tarafında tahsil edilmiş sayılır: %3, %4 hesabından %5 tahsilat (%6) hesabına geçer.</translation>
    </message>
    <message>
        <source>%1 as charged, %2</source>
        <comment>an amount, an invoice</comment>
        <translation>tahsil edildi: %1, %2</translation>
    </message>
    <message>
        <source>Resolve as charged…</source>
        <translation>Tahsil edildi olarak sonuçlandır…</translation>
    </message>
    <message>
        <source>Request: it was charged</source>
        <translation>Talep: tahsil edildi</translation>
    </message>
    <message>
        <source>Request: %1 was charged</source>
        <translation>Talep et: %1 tahsil edildi</translation>
    </message>
    <message>
        <source>Resolve as not charged</source>
        <translation>Tahsil edilmedi olarak sonuçlandır</translation>
    </message>
    <message>
        <source>Take invoice %1 as not charged at %2: the payment fails, and %3 on account %4 is free again.</source>
        <translation>%1 numaralı fatura %2 tarafında tahsil edilmemiş sayılır: ödeme başarısız olur ve %4 hesabındaki %3 serbest kalır.</translation>
    </message>
    <message>
        <source>%1 as not charged, %2</source>
        <comment>an amount, an invoice</comment>
        <translation>tahsil edilmedi: %1, %2</translation>
    </message>
    <message>
        <source>Resolve as not charged…</source>
        <translation>Tahsil edilmedi olarak sonuçlandır…</translation>
    </message>
    <message>
        <source>Request: it was not charged</source>
        <translation>Talep: tahsil edilmedi</translation>
    </message>
    <message>
        <source>Request: %1 was not charged</source>
        <translation>Talep et: %1 tahsil edilmedi</translation>
    </message>
    <message>
        <source>Reversal</source>
        <translation>Ters kayıt</translation>
    </message>
    <message>
        <source>Refund %1 of invoice %2 at %3, and move it from %4 collection (%5) back to account %6.</source>
        <translation>%2 numaralı faturanın %1 tutarı %3 üzerinden iade edilir ve %4 tahsilat (%5) hesabından %6 hesabına geri alınır.</translation>
    </message>
    <message>
        <source>reversal of %1, %2</source>
        <comment>an amount, an invoice</comment>
        <translation>ters kayıt: %1, %2</translation>
    </message>
    <message>
        <source>Reverse the payment…</source>
        <translation>Ödemeyi ters kaydet…</translation>
    </message>
    <message>
        <source>Request reversal</source>
        <translation>Ters kayıt talebi</translation>
    </message>
    <message>
        <source>Request reversal of %1</source>
        <translation>%1 ters kaydını talep et</translation>
    </message>
    <message>
        <source>Refund %1 of invoice %2, sent to %3.</source>
        <translation>Fatura %2, iade %1, sağlayıcı %3.</translation>
    </message>
    <message>
        <source>Request approval</source>
        <translation>Onaya gönder</translation>
    </message>
    <message>
        <source>Mark as refunded</source>
        <translation>İade edildi olarak işaretle</translation>
    </message>
    <message>
        <source>Mark the %1 refund of invoice %2 as refunded by %3, and post it.</source>
        <translation>%2 faturasının %1 tutarındaki iadesi, %3 tarafından yapılmış sayılacak ve muhasebeleştirilecek.</translation>
    </message>
    <message>
        <source>Mark as not refunded</source>
        <translation>İade edilmedi olarak işaretle</translation>
    </message>
    <message>
        <source>Mark the %1 refund of invoice %2 as not refunded by %3. The amount can be refunded again.</source>
        <translation>%2 faturasının %1 tutarındaki iadesi, %3 tarafından yapılmamış sayılacak. Tutar yeniden iade edilebilir.</translation>
    </message>
    <message>
        <source>Book the difference</source>
        <translation>Farkı muhasebeleştir</translation>
    </message>
    <message>
        <source>Post %1 for case %2, so that the ledger matches the provider. The provider is not called.</source>
        <translation>Defterin sağlayıcıyla tutması için %2 numaralı vakaya %1 kaydedilecek. Sağlayıcıya istek gönderilmez.</translation>
    </message>
    <message>
        <source>Book the difference…</source>
        <translation>Farkı muhasebeleştir…</translation>
    </message>
    <message>
        <source>The entries below make the ledger match %1. The provider is not called.</source>
        <translation>Aşağıdaki kayıtlar defteri %1 ile eşitler. Sağlayıcıya istek gönderilmez.</translation>
    </message>
    <message>
        <source>%1 at %2: this money will not come.</source>
        <translation>%2, %1: bu para gelmeyecek.</translation>
    </message>
    <message>
        <source>%1 at %2 was written off, and was charged after all: it is no loss.</source>
        <translation>%2: %1 zarar yazılmıştı, oysa tahsil edilmiş; zarar değil.</translation>
    </message>
    <message>
        <source>%1 at %2 came beyond what was expected. It makes up for what was written off of it; the rest is owed to somebody yet unknown.</source>
        <translation>%2: beklenenden %1 fazla geldi. Önce zarar yazılan kısmı kapatır; kalanı henüz bilinmeyen birine borçtur.</translation>
    </message>
    <message>
        <source>Write-off</source>
        <translation>Zarar yazma</translation>
    </message>
    <message>
        <source>Take the write-off back…</source>
        <translation>Zarar kaydını geri al…</translation>
    </message>
    <message>
        <source>Write off…</source>
        <translation>Zarar yaz…</translation>
    </message>
    <message>
        <source>Request a write-off</source>
        <translation>Zarar yazma iste</translation>
    </message>
    <message>
        <source>Request write-off of %1</source>
        <translation>%1 zarar yazmayı iste</translation>
    </message>
    <message>
        <source>Match taken back</source>
        <translation>Eşleştirmeyi geri alma</translation>
    </message>
    <message>
        <source>Take back that %1 on the bank account were this payout. It is looked for again.</source>
        <translation>Banka hesabına gelen %1 sağlayıcının ödediği para değildir; o para yeniden aranır.</translation>
    </message>
    <message>
        <source>Take the match back…</source>
        <translation>Eşleştirmeyi geri al…</translation>
    </message>
    <message>
        <source>Request to take a match back</source>
        <translation>Eşleştirmeyi geri alma talebi</translation>
    </message>
    <message>
        <source>What came to the bank account is not this payout of %1. It is looked for again.</source>
        <translation>Banka hesabına gelen, %1 sağlayıcısının ödediği para değil. O para yeniden aranır.</translation>
    </message>
    <message>
        <source>Request to take it back</source>
        <translation>Geri alınmasını iste</translation>
    </message>
    <message>
        <source>Take back that the charge of %1 at %2 that case %3 is about is that of invoice %4. The case is open again.</source>
        <translation>%3 numaralı vakanın konusu olan, %2 sağlayıcısındaki %1 tutarındaki tahsilat %4 numaralı faturanın değildir; eşleştirmesi geri alınır ve vaka yeniden açılır.</translation>
    </message>
    <message>
        <source>This charge at %1 is not that of the payment it was matched to. Its case will be open again.</source>
        <translation>%1 sağlayıcısındaki bu tahsilat, eşleştirildiği ödemenin değildir. Vakası yeniden açılır.</translation>
    </message>
    <message>
        <source>Case closed with a reason</source>
        <translation>Vakayı gerekçeyle kapatma</translation>
    </message>
    <message>
        <source>Close case %1 for the reason that is given. Nothing is posted.</source>
        <translation>%1 numaralı vaka yazılan gerekçeyle kapanır. Kayıt yazılmaz.</translation>
    </message>
    <message>
        <source>Close with a reason…</source>
        <translation>Gerekçeyle kapat…</translation>
    </message>
    <message>
        <source>Request to close a case</source>
        <translation>Vaka kapatma talebi</translation>
    </message>
    <message>
        <source>Nothing is posted. Say what was found out: the person who decides has only your words.</source>
        <translation>Kayıt yazılmaz. Ne öğrendiğinizi yazın: karar verecek kişinin elinde yalnızca sizin sözünüz var.</translation>
    </message>
    <message>
        <source>Request to close it</source>
        <translation>Kapatılmasını iste</translation>
    </message>
    <message>
        <source>Apply a settlement file</source>
        <translation>Mutabakat dosyasını uygula</translation>
    </message>
    <message>
        <source>Let settlement file %1 take effect: what it proves ends the payments below.</source>
        <translation>Mutabakat dosyası %1 geçerli olsun: kanıtladığı şey aşağıdaki ödemeleri bitirir.</translation>
    </message>
    <message>
        <source>release of %1</source>
        <comment>a file</comment>
        <translation>%1 için serbest bırakma</translation>
    </message>
    <message>
        <source>Request the release of a file</source>
        <translation>Dosyanın serbest bırakılmasını iste</translation>
    </message>
    <message>
        <source>%1 of %2. What it proves waits until another person has decided.</source>
        <translation>%1, %2. Kanıtladığı şey, başka bir kişi karar verene kadar bekler.</translation>
    </message>
    <message>
        <source>Request release</source>
        <translation>Serbest bırakma iste</translation>
    </message>
    <message>
        <source>Change of a limit</source>
        <translation>Sınır değişikliği</translation>
    </message>
    <message>
        <source>Change the threshold of the alarm “%1”.</source>
        <translation>“%1” alarmının eşiği değiştirilecek.</translation>
    </message>
    <message>
        <source>Change of a person</source>
        <translation>Kişi değişikliği</translation>
    </message>
</context>
<context>
    <name>ActionWords</name>
    <message>
        <source>invoice %1</source>
        <translation>fatura %1</translation>
    </message>
    <message>
        <source>approve %1</source>
        <translation>%1 için onay</translation>
    </message>
    <message>
        <source>reject %1</source>
        <translation>%1 için ret</translation>
    </message>
    <message>
        <source>send back %1</source>
        <translation>%1 için geri gönderme</translation>
    </message>
    <message>
        <source>withdraw %1</source>
        <translation>%1 için geri çekme</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1: %2.</translation>
    </message>
    <message>
        <source>%1, %2 ago</source>
        <comment>who, how long</comment>
        <translation>%1, %2 önce</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>süresi doldu</translation>
    </message>
    <message>
        <source>%1 left</source>
        <comment>how long</comment>
        <translation>%1 kaldı</translation>
    </message>
    <message>
        <source>expired %1</source>
        <comment>when</comment>
        <translation>%1 tarihinde süresi doldu</translation>
    </message>
    <message>
        <source>expires %1, in %2</source>
        <comment>when, how long</comment>
        <translation>süresi %1 tarihinde doluyor, %2 sonra</translation>
    </message>
    <message>
        <source>Waits</source>
        <translation>Bekliyor</translation>
    </message>
    <message>
        <source>Approved</source>
        <translation>Onaylandı</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>Reddedildi</translation>
    </message>
    <message>
        <source>Sent back</source>
        <translation>Geri gönderildi</translation>
    </message>
    <message>
        <source>Withdrawn</source>
        <translation>Geri çekildi</translation>
    </message>
    <message>
        <source>Stale</source>
        <translation>Güncel değil</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>Süresi doldu</translation>
    </message>
    <message>
        <source>Executing</source>
        <translation>Uygulanıyor</translation>
    </message>
    <message>
        <source>Executed</source>
        <translation>Uygulandı</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Başarısız</translation>
    </message>
    <message>
        <source>Unknown at the provider</source>
        <translation>Sağlayıcıda belirsiz</translation>
    </message>
    <message>
        <source>One person has approved; another decider must follow.</source>
        <translation>Bir kişi onayladı; bir karar veren daha gerekir.</translation>
    </message>
    <message>
        <source>Nothing has moved. Another person decides.</source>
        <translation>Para hareketi olmadı. Başka biri karar verir.</translation>
    </message>
    <message>
        <source>Sent back to %1: withdraw it and ask again.</source>
        <translation>%1 kişisine geri gönderildi: geri çekip yeniden talep edin.</translation>
    </message>
    <message>
        <source>An engine takes it up. Nothing has moved yet.</source>
        <translation>Bir motor ele alacak. Henüz para hareketi olmadı.</translation>
    </message>
    <message>
        <source>An engine executes it now.</source>
        <translation>Bir motor şimdi uyguluyor.</translation>
    </message>
    <message>
        <source>Done, exactly as it was approved.</source>
        <translation>Tam onaylandığı gibi yapıldı.</translation>
    </message>
    <message>
        <source>Nothing has moved.</source>
        <translation>Para hareketi olmadı.</translation>
    </message>
    <message>
        <source>Taken back by %1. Nothing has moved.</source>
        <translation>%1 geri çekti. Para hareketi olmadı.</translation>
    </message>
    <message>
        <source>What it was about had changed. Nothing has moved; ask again if it is still wanted.</source>
        <translation>Konusu değişmişti. Para hareketi olmadı; hâlâ isteniyorsa yeniden talep edin.</translation>
    </message>
    <message>
        <source>Nobody decided in time. Nothing has moved; ask again if it is still wanted.</source>
        <translation>Zamanında kimse karar vermedi. Para hareketi olmadı; hâlâ isteniyorsa yeniden talep edin.</translation>
    </message>
    <message>
        <source>It could not be done. What it held is free again.</source>
        <translation>Yapılamadı. Tuttuğu para yeniden serbest.</translation>
    </message>
    <message>
        <source>What it held is free again.</source>
        <translation>Tuttuğu para yeniden serbest.</translation>
    </message>
    <message>
        <source>%1 gave no answer. What is held stays held, and %1 is asked again; do not ask for it twice.</source>
        <translation>%1 yanıt vermedi. Bloke olan bloke kalır ve %1 tarafına yeniden sorulur; ikinci kez talep etmeyin.</translation>
    </message>
    <message>
        <source>The provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>The customer asks for it</source>
        <translation>Müşteri istiyor</translation>
    </message>
    <message>
        <source>The merchant asks for it</source>
        <translation>İşyeri istiyor</translation>
    </message>
    <message>
        <source>It was paid twice</source>
        <translation>İki kez ödenmiş</translation>
    </message>
    <message>
        <source>The amount is wrong</source>
        <translation>Tutar yanlış</translation>
    </message>
    <message>
        <source>It was not the customer</source>
        <translation>Müşteri değilmiş</translation>
    </message>
    <message>
        <source>The provider has told the outcome</source>
        <translation>Sağlayıcı sonucu bildirdi</translation>
    </message>
    <message>
        <source>The file was proved and seen</source>
        <translation>Dosya kanıtlandı ve görüldü</translation>
    </message>
    <message>
        <source>It was investigated</source>
        <translation>İncelendi</translation>
    </message>
    <message>
        <source>The rules of the house have changed</source>
        <translation>Kurum kuralları değişti</translation>
    </message>
    <message>
        <source>The person has left or is away</source>
        <translation>Kişi ayrıldı ya da yok</translation>
    </message>
    <message>
        <source>The person&apos;s duties have changed</source>
        <translation>Kişinin görevi değişti</translation>
    </message>
    <message>
        <source>The login may be in other hands</source>
        <translation>Kullanıcı başkasının elinde olabilir</translation>
    </message>
    <message>
        <source>Something else</source>
        <translation>Başka bir neden</translation>
    </message>
    <message>
        <source>The provider&apos;s statement</source>
        <translation>Sağlayıcının beyanı</translation>
    </message>
    <message>
        <source>A line of a settlement file</source>
        <translation>Bir mutabakat dosyası satırı</translation>
    </message>
    <message>
        <source>The bank&apos;s confirmation</source>
        <translation>Bankanın teyidi</translation>
    </message>
    <message>
        <source>requested</source>
        <translation>talep etti</translation>
    </message>
    <message>
        <source>approved</source>
        <translation>onayladı</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>reddetti</translation>
    </message>
    <message>
        <source>sent it back</source>
        <translation>geri gönderdi</translation>
    </message>
    <message numerus="yes">
        <source>%n bytes</source>
        <translation>
            <numerusform>%n bayt</numerusform>
        </translation>
    </message>
    <message>
        <source>A request to the provider may still be under way: it can be approved, and waits until it cannot be.</source>
        <translation>Sağlayıcıya giden bir istek hâlâ yolda olabilir: onaylanabilir ve yolda olamayacağı ana kadar bekler.</translation>
    </message>
    <message>
        <source>The account it is taken from has too little now: it fails unless money comes in.</source>
        <translation>Alınacağı hesapta şu an yeterli para yok: para gelmezse başarısız olur.</translation>
    </message>
    <message numerus="yes">
        <source>Needs %n deciders; another person follows</source>
        <translation>
            <numerusform>%n karar veren gerekir; başka biri izler</numerusform>
        </translation>
    </message>
    <message>
        <source>Whole amount</source>
        <translation>Tutarın tamamı</translation>
    </message>
    <message>
        <source>Part of %1</source>
        <translation>%1 tutarının bir kısmı</translation>
    </message>
    <message>
        <source>Queued since %1: no engine runs that executes requests. Nothing has moved yet.</source>
        <translation>%1 saatinden beri sırada: talepleri uygulayan bir motor çalışmıyor. Henüz para hareketi olmadı.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a state, what was asked for</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1, by %2: %3</source>
        <comment>what, who, how it stands</comment>
        <translation>%1, talep eden %2: %3</translation>
    </message>
    <message numerus="yes">
        <source>%n other requests for this payment</source>
        <translation>
            <numerusform>Bu ödeme için %n talep daha</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 asked for %n within a day</source>
        <translation>
            <numerusform>%1 bir günde %n talep yaptı</numerusform>
        </translation>
    </message>
    <message>
        <source>settlement file %1</source>
        <translation>mutabakat dosyası %1</translation>
    </message>
    <message>
        <source>case %1</source>
        <translation>vaka %1</translation>
    </message>
    <message>
        <source>The file says nothing of itself that could be checked.</source>
        <translation>Dosya kendisi hakkında denetlenebilecek bir şey söylemiyor.</translation>
    </message>
    <message>
        <source>match …%1</source>
        <comment>the end of an id</comment>
        <translation>eşleştirme …%1</translation>
    </message>
    <message>
        <source>proposal %1</source>
        <translation>öneri %1</translation>
    </message>
    <message>
        <source>The database was restored or promoted. Check with the provider before you request it again.</source>
        <translation>Veritabanı geri yüklendi veya yedek sunucuya geçildi. Yeniden talep etmeden önce sağlayıcıdan teyit alın.</translation>
    </message>
    <message>
        <source>The provider&apos;s own evidence contradicts this request.</source>
        <translation>Sağlayıcının kayıtları bu taleple çelişiyor.</translation>
    </message>
    <message>
        <source>This payment may already be refunded at the provider. Check there first.</source>
        <translation>Bu ödeme sağlayıcıda zaten iade edilmiş olabilir. Önce kontrol edin.</translation>
    </message>
    <message>
        <source>Suspense is used because the account is unknown, closed or short of funds.</source>
        <translation>Hesap bilinmediği, kapalı olduğu veya bakiyesi yetmediği için askı hesabı kullanılıyor.</translation>
    </message>
    <message>
        <source>Fewer than two finance approvers will remain.</source>
        <translation>İkiden az finans onaycısı kalacak.</translation>
    </message>
    <message>
        <source>This payment has an equal refund or an overcharge. Confirm that this refund is a separate one.</source>
        <translation>Bu ödemede aynı tutarda bir iade veya fazla tahsilat var. Bu iadenin ayrı bir işlem olduğunu teyit edin.</translation>
    </message>
</context>
<context>
    <name>Alarms</name>
    <message>
        <source>acknowledge the alarm “%1”</source>
        <translation>“%1” alarmını gördüm demek</translation>
    </message>
    <message>
        <source>shelve the alarm “%1”</source>
        <translation>“%1” alarmını ertelemek</translation>
    </message>
    <message>
        <source>The books do not balance</source>
        <translation>Defterler tutmuyor</translation>
    </message>
    <message>
        <source>Oldest unknown %1</source>
        <comment>an age</comment>
        <translation>En eski belirsiz %1</translation>
    </message>
    <message numerus="yes">
        <source>%n critical cases</source>
        <translation>
            <numerusform>%n kritik vaka</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n cases to look at</source>
        <translation>
            <numerusform>bakılacak %n vaka</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 does not answer</source>
        <comment>a provider</comment>
        <translation>%1 yanıt vermiyor</translation>
    </message>
    <message>
        <source>The engine on %1 is silent</source>
        <comment>a computer</comment>
        <translation>%1 üzerindeki motor sessiz</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>%1 saatinden beri</translation>
    </message>
    <message numerus="yes">
        <source>%n findings</source>
        <translation>
            <numerusform>%n bulgu</numerusform>
        </translation>
    </message>
    <message>
        <source>limit %1 h</source>
        <translation>sınır %1 sa</translation>
    </message>
    <message numerus="yes">
        <source>%n payments</source>
        <translation>
            <numerusform>%n ödeme</numerusform>
        </translation>
    </message>
    <message>
        <source>new payments wait or are refused</source>
        <translation>yeni ödemeler bekliyor ya da geri çevriliyor</translation>
    </message>
    <message>
        <source>acknowledged by %1 at %2</source>
        <translation>%1 %2 saatinde gördüm dedi</translation>
    </message>
    <message>
        <source>shelved by %1 until %2: %3</source>
        <translation>%1 %2 saatine kadar erteledi: %3</translation>
    </message>
    <message>
        <source>account %1</source>
        <translation>hesap %1</translation>
    </message>
    <message>
        <source>threshold %1</source>
        <translation>eşik %1</translation>
    </message>
    <message>
        <source>Run tekild verify and escalate the rows that it lists.</source>
        <translation>tekild verify komutunu çalıştırıp listelenen kayıtları yetkiliye iletin.</translation>
    </message>
    <message>
        <source>Review the cases on the Reconciliation page.</source>
        <translation>Mutabakat sayfasındaki vakaları inceleyin.</translation>
    </message>
    <message>
        <source>Check the network and contact the provider.</source>
        <translation>Ağı kontrol edin ve sağlayıcıyla görüşün.</translation>
    </message>
    <message>
        <source>Check the engine&apos;s log and restart it.</source>
        <translation>Motorun günlüğünü inceleyip yeniden başlatın.</translation>
    </message>
    <message>
        <source>Alarms are not being evaluated</source>
        <translation>Alarmlar değerlendirilmiyor</translation>
    </message>
    <message>
        <source>Start an engine with the metrics role.</source>
        <translation>metrics rolünde bir motor başlatın.</translation>
    </message>
    <message>
        <source>Overdue Unknown refunds: %1</source>
        <translation>Süresi geçen belirsiz iade: %1</translation>
    </message>
    <message>
        <source>Unknown refunds: %1</source>
        <translation>Belirsiz iade: %1</translation>
    </message>
    <message>
        <source>The database was restored or promoted</source>
        <translation>Veritabanı geri yüklendi veya yedek sunucuya geçildi</translation>
    </message>
    <message>
        <source>Refund …%1 was resolved without approval</source>
        <translation>…%1 iadesi onaysız sonuçlandırıldı</translation>
    </message>
    <message>
        <source>Payment …%1 was resolved without approval</source>
        <translation>…%1 ödemesi onaysız sonuçlandırıldı</translation>
    </message>
    <message>
        <source>%1 rejects authentication</source>
        <translation>%1 kimlik doğrulamayı reddediyor</translation>
    </message>
    <message>
        <source>%1 is limiting requests</source>
        <translation>%1 istekleri sınırlıyor</translation>
    </message>
    <message>
        <source>Confirm the outcome with the provider, then resolve it on the Unknown page.</source>
        <translation>Sonucu sağlayıcıdan teyit edin, ardından Belirsiz sayfasında sonuçlandırın.</translation>
    </message>
    <message>
        <source>Review Unknown payments and import the latest settlement files.</source>
        <translation>Belirsiz ödemeleri inceleyin ve son mutabakat dosyalarını içe aktarın.</translation>
    </message>
    <message>
        <source>Review the audit entry with the database owner.</source>
        <translation>Denetim kaydını veritabanı sahibiyle inceleyin.</translation>
    </message>
    <message>
        <source>Check your access with the provider.</source>
        <translation>Erişim yetkinizi sağlayıcıyla kontrol edin.</translation>
    </message>
    <message>
        <source>Sending resumes automatically. If this repeats, request a higher limit.</source>
        <translation>Gönderim kendiliğinden devam eder. Tekrarlanırsa limit artışı isteyin.</translation>
    </message>
    <message>
        <source>Parked webhooks: %1</source>
        <translation>Askıdaki webhook&apos;lar: %1</translation>
    </message>
    <message>
        <source>Parked worker messages: %1</source>
        <translation>İş kuyruğunda askıdaki mesajlar: %1</translation>
    </message>
    <message>
        <source>Parked outbox messages: %1</source>
        <translation>Giden kutusunda askıdaki mesajlar: %1</translation>
    </message>
    <message>
        <source>Outbox overdue by %1</source>
        <comment>a duration</comment>
        <translation>Giden kutusu %1 gecikti</translation>
    </message>
    <message>
        <source>Transaction open for %1</source>
        <comment>a duration</comment>
        <translation>Veritabanı işlemi %1 süredir açık</translation>
    </message>
    <message>
        <source>Fix the cause, then retry or discard them on the Messages page.</source>
        <translation>Sorunu giderin, ardından Mesajlar sayfasında yeniden deneyin veya silin.</translation>
    </message>
    <message>
        <source>Check that an engine with the relay role runs and can reach the broker.</source>
        <translation>relay rolünde bir motorun çalıştığını ve mesaj kuyruğuna erişebildiğini kontrol edin.</translation>
    </message>
    <message>
        <source>It blocks vacuum. Find it on the Engines page and have it ended.</source>
        <translation>VACUUM&apos;u engelliyor. İşlemi Motorlar sayfasında bulup sonlandırılmasını sağlayın.</translation>
    </message>
    <message>
        <source>Webhooks to %1 are failing</source>
        <translation>%1 için webhook gönderimleri başarısız oluyor</translation>
    </message>
    <message>
        <source>Engines use different brokers</source>
        <translation>Motorlar farklı mesaj kuyrukları kullanıyor</translation>
    </message>
    <message>
        <source>Read the last error on the Messages page, and contact the merchant.</source>
        <translation>Mesajlar sayfasında son hatayı inceleyin ve işyeriyle iletişime geçin.</translation>
    </message>
    <message>
        <source>RabbitMQ&apos;s subscribers miss messages. Start every relay and worker with the same broker.</source>
        <translation>RabbitMQ aboneleri bazı mesajları alamıyor. Tüm relay ve worker motorlarını aynı mesaj kuyruğuyla başlatın.</translation>
    </message>
</context>
<context>
    <name>CandidateColumns</name>
    <message>
        <source>State</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>Gün</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Dosya</translation>
    </message>
</context>
<context>
    <name>CaseActs</name>
    <message>
        <source>take %1</source>
        <comment>a case</comment>
        <translation>%1 için üstlenme</translation>
    </message>
    <message>
        <source>give back %1</source>
        <comment>a case</comment>
        <translation>%1 için geri verme</translation>
    </message>
    <message>
        <source>hand %1 over to %2</source>
        <comment>a case, a person</comment>
        <translation>%1 kaydını %2 kişisine devretme</translation>
    </message>
    <message>
        <source>note on %1</source>
        <comment>a case</comment>
        <translation>%1 için not</translation>
    </message>
</context>
<context>
    <name>CaseColumns</name>
    <message>
        <source>Age</source>
        <translation>Yaş</translation>
    </message>
    <message>
        <source>At risk</source>
        <translation>Riskte</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Ne oldu</translation>
    </message>
    <message>
        <source>Due</source>
        <translation>Son gün</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>With</source>
        <translation>Kimde</translation>
    </message>
</context>
<context>
    <name>CaseWords</name>
    <message>
        <source>Sent too late</source>
        <translation>Çok geç gönderildi</translation>
    </message>
    <message>
        <source>Another amount charged</source>
        <translation>Başka tutar tahsil edildi</translation>
    </message>
    <message>
        <source>The provider charged other money than was asked for.</source>
        <translation>Sağlayıcı istenenden başka bir tutar tahsil etti.</translation>
    </message>
    <message>
        <source>Charged after it had failed</source>
        <translation>Başarısızken tahsil edildi</translation>
    </message>
    <message>
        <source>The provider charged a payment that had failed here. The customer is owed the money.</source>
        <translation>Sağlayıcı, burada başarısız olan bir ödemeyi tahsil etti. Para müşteriye borçtur.</translation>
    </message>
    <message>
        <source>Declined after completing</source>
        <translation>Tamamlanmışken reddedildi</translation>
    </message>
    <message>
        <source>The provider declined a payment that had completed here.</source>
        <translation>Sağlayıcı, burada tamamlanan bir ödemeyi reddetti.</translation>
    </message>
    <message>
        <source>Could not be booked</source>
        <translation>Deftere yazılamadı</translation>
    </message>
    <message>
        <source>The provider answered, and the books refused to take it.</source>
        <translation>Sağlayıcı yanıt verdi, defter onu kabul etmedi.</translation>
    </message>
    <message>
        <source>Look at the accounts of the payment, then resolve it.</source>
        <translation>Ödemenin hesaplarına bakın, sonra sonuçlandırın.</translation>
    </message>
    <message>
        <source>Charged twice</source>
        <translation>İki kez tahsil edildi</translation>
    </message>
    <message>
        <source>The provider tells another charge for a payment that has one.</source>
        <translation>Sağlayıcı, tahsilatı olan bir ödeme için ikinci bir tahsilat bildiriyor.</translation>
    </message>
    <message>
        <source>Commits lost</source>
        <translation>Kayıp işlemler</translation>
    </message>
    <message>
        <source>The database has lost commits that it had confirmed.</source>
        <translation>Veritabanı, onayladığı işlemleri kaybetti.</translation>
    </message>
    <message>
        <source>Import the provider&apos;s files of those hours: they show what is missing.</source>
        <translation>O saatlerin sağlayıcı dosyalarını içe aktarın: neyin eksik olduğunu gösterirler.</translation>
    </message>
    <message>
        <source>Another amount refunded</source>
        <translation>Başka tutar iade edildi</translation>
    </message>
    <message>
        <source>The provider gave back other money than was asked for.</source>
        <translation>Sağlayıcı istenenden başka bir tutar iade etti.</translation>
    </message>
    <message>
        <source>Refund contradicted</source>
        <translation>İade çelişkili</translation>
    </message>
    <message>
        <source>The provider tells of a refund the opposite of what was booked.</source>
        <translation>Sağlayıcı bir iade için deftere yazılanın tersini söylüyor.</translation>
    </message>
    <message>
        <source>Charge without a payment</source>
        <translation>Ödemesi olmayan tahsilat</translation>
    </message>
    <message>
        <source>The provider tells a charge that is no payment here.</source>
        <translation>Sağlayıcı, burada ödemesi olmayan bir tahsilat bildiriyor.</translation>
    </message>
    <message>
        <source>Match it to the payment that it belongs to, or have it given back.</source>
        <translation>Ait olduğu ödemeyle eşleştirin ya da geri verdirin.</translation>
    </message>
    <message>
        <source>Refund without a request</source>
        <translation>İsteği olmayan iade</translation>
    </message>
    <message>
        <source>The provider tells a refund that nobody asked for here.</source>
        <translation>Sağlayıcı, burada kimsenin istemediği bir iade bildiriyor.</translation>
    </message>
    <message>
        <source>Missing at the provider</source>
        <translation>Sağlayıcıda yok</translation>
    </message>
    <message>
        <source>Ask the provider where the money is.</source>
        <translation>Paranın nerede olduğunu sağlayıcıya sorun.</translation>
    </message>
    <message>
        <source>Chargeback</source>
        <translation>Ters ibraz</translation>
    </message>
    <message>
        <source>The customer&apos;s bank has taken the money back.</source>
        <translation>Müşterinin bankası parayı geri aldı.</translation>
    </message>
    <message>
        <source>Ask the merchant for proof of the sale before the bank&apos;s time is over.</source>
        <translation>Bankanın süresi dolmadan işyerinden satışın kanıtını isteyin.</translation>
    </message>
    <message>
        <source>Line corrected</source>
        <translation>Satır düzeltildi</translation>
    </message>
    <message>
        <source>A file tells a known line with other content. Nothing was overwritten.</source>
        <translation>Bir dosya, bilinen bir satırı başka içerikle bildiriyor. Üzerine yazılmadı.</translation>
    </message>
    <message>
        <source>Ask the provider which of the two holds.</source>
        <translation>İkisinden hangisinin geçerli olduğunu sağlayıcıya sorun.</translation>
    </message>
    <message>
        <source>Payout too small</source>
        <translation>Ödenen para eksik</translation>
    </message>
    <message>
        <source>Less came to the bank account than the provider says that it paid.</source>
        <translation>Banka hesabına, sağlayıcının ödediğini söylediğinden az geldi.</translation>
    </message>
    <message>
        <source>Payout too large</source>
        <translation>Ödenen para fazla</translation>
    </message>
    <message>
        <source>More came to the bank account than the provider says that it paid.</source>
        <translation>Banka hesabına, sağlayıcının ödediğini söylediğinden çok geldi.</translation>
    </message>
    <message>
        <source>Ask the provider what else it is for.</source>
        <translation>Başka ne için olduğunu sağlayıcıya sorun.</translation>
    </message>
    <message>
        <source>Payout has not come</source>
        <translation>Ödenen para gelmedi</translation>
    </message>
    <message>
        <source>What the provider paid has not come to the bank account.</source>
        <translation>Sağlayıcının ödediği, banka hesabına gelmedi.</translation>
    </message>
    <message>
        <source>Look for it among what came, and match it; else ask the provider.</source>
        <translation>Gelenler arasında arayıp eşleştirin; yoksa sağlayıcıya sorun.</translation>
    </message>
    <message>
        <source>resolved</source>
        <translation>çözüldü</translation>
    </message>
    <message>
        <source>case %1</source>
        <translation>vaka %1</translation>
    </message>
    <message>
        <source>case %1, invoice %2</source>
        <translation>vaka %1, fatura %2</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>not in its files</source>
        <translation>dosyalarında yok</translation>
    </message>
    <message>
        <source>charged</source>
        <translation>tahsil edildi</translation>
    </message>
    <message>
        <source>declined</source>
        <translation>reddedildi</translation>
    </message>
    <message>
        <source>Provider&apos;s reference</source>
        <translation>Sağlayıcının referansı</translation>
    </message>
    <message>
        <source>Merchant&apos;s reference</source>
        <translation>İşyerinin referansı</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <comment>a file&apos;s name</comment>
        <translation>%1, satır %2</translation>
    </message>
    <message>
        <source>Have the provider give the money back, and say so here; the merchant may ask for a new payment.</source>
        <translation>Sağlayıcıdan parayı geri vermesini isteyin ve burada bildirin; işyeri yeni bir ödeme isteyebilir.</translation>
    </message>
    <message>
        <source>Have the provider give the second charge back, and say so here. The payment itself stays as it is.</source>
        <translation>Sağlayıcıdan ikinci tahsilatı geri vermesini isteyin ve burada bildirin. Ödemenin kendisi olduğu gibi kalır.</translation>
    </message>
    <message>
        <source>Ask the provider for the rest. Match it where it came without a name, or write it off.</source>
        <translation>Kalanını sağlayıcıdan isteyin. Adsız geldiyse eşleştirin ya da zarar yazın.</translation>
    </message>
    <message>
        <source>Written off, and charged</source>
        <translation>Zarar yazıldı, tahsil edilmiş</translation>
    </message>
    <message>
        <source>The provider&apos;s files tell a charge that was written off.</source>
        <translation>Sağlayıcının dosyaları, zarar yazılmış bir tahsilatı bildiriyor.</translation>
    </message>
    <message>
        <source>Take the write-off back: this money is no loss.</source>
        <translation>Zarar kaydını geri alın: bu para zarar değil.</translation>
    </message>
    <message>
        <source>Refund missing at the provider</source>
        <translation>İade sağlayıcıda yok</translation>
    </message>
    <message>
        <source>A refund that was booked here is missing from the provider&apos;s complete files.</source>
        <translation>Burada işlenen bir iade, sağlayıcının eksiksiz dosyalarında yok.</translation>
    </message>
    <message>
        <source>Ask the provider whether the customer has the money back.</source>
        <translation>Sağlayıcıya, müşterinin parasını geri alıp almadığını sorun.</translation>
    </message>
    <message>
        <source>Other commission than agreed</source>
        <translation>Anlaşılandan farklı komisyon</translation>
    </message>
    <message>
        <source>The provider kept other commissions of its charges than were agreed.</source>
        <translation>Sağlayıcı tahsilatlarından anlaşılandan farklı komisyon kesti.</translation>
    </message>
    <message>
        <source>Compare the contract with the file, and claim the difference.</source>
        <translation>Sözleşmeyi dosyayla karşılaştırın ve farkı isteyin.</translation>
    </message>
    <message>
        <source>No charge in the provider&apos;s files is that of this completed payment.</source>
        <translation>Sağlayıcının dosyalarında bu tamamlanmış ödemenin tahsilatı yok.</translation>
    </message>
    <message>
        <source>its match was taken back</source>
        <translation>eşleştirmesi geri alındı</translation>
    </message>
    <message>
        <source>A charge or refund was sent after its deadline.</source>
        <translation>Bir tahsilat veya iade, süresi geçtikten sonra gönderildi.</translation>
    </message>
    <message>
        <source>Check with the provider whether it was processed, and how often.</source>
        <translation>İşlemin yapılıp yapılmadığını ve kaç kez yapıldığını sağlayıcıdan teyit edin.</translation>
    </message>
    <message>
        <source>If the payment is Unknown, resolve it with the charged amount. If it is Completed, book the difference.</source>
        <translation>Ödeme belirsizse tahsil edilen tutarla sonuçlandırın. Tamamlandıysa farkı muhasebeleştirin.</translation>
    </message>
    <message>
        <source>Confirm with the provider. If it was not charged, book the difference.</source>
        <translation>Sağlayıcıdan teyit alın. Tahsil edilmediyse farkı muhasebeleştirin.</translation>
    </message>
    <message>
        <source>Resolve the refund if it is Unknown, then book the difference.</source>
        <translation>İade belirsizse önce sonuçlandırın, ardından farkı muhasebeleştirin.</translation>
    </message>
    <message>
        <source>Confirm with the provider, then book the difference.</source>
        <translation>Sağlayıcıdan teyit alın, ardından farkı muhasebeleştirin.</translation>
    </message>
    <message>
        <source>Request in doubt</source>
        <translation>Şüpheli istek</translation>
    </message>
    <message>
        <source>A request may have been charged before a restore, and cannot be accepted now.</source>
        <translation>Bir istek geri yüklemeden önce tahsil edilmiş olabilir ve şu anda kabul edilemiyor.</translation>
    </message>
    <message>
        <source>If the provider has the charge, refund it there. Closing the case lets the merchant retry.</source>
        <translation>Tahsilat sağlayıcıda görünüyorsa oradan iade edin. Vaka kapanınca üye iş yeri yeniden deneyebilir.</translation>
    </message>
    <message>
        <source>Pending, then not found</source>
        <translation>Beklemedeydi, bulunamadı</translation>
    </message>
    <message>
        <source>The provider reported it as pending and now cannot find it.</source>
        <translation>Sağlayıcı işlemi beklemede olarak bildirmişti, şimdi bulamıyor.</translation>
    </message>
    <message>
        <source>Get the outcome from the provider, then resolve it. Until then it stays Unknown.</source>
        <translation>Sonucu sağlayıcıdan öğrenip işlemi sonuçlandırın. O zamana kadar belirsiz kalır.</translation>
    </message>
    <message>
        <source>Chargeback reversed</source>
        <translation>Ters ibraz iptali</translation>
    </message>
    <message>
        <source>A chargeback that was posted has been reversed.</source>
        <translation>Muhasebeleştirilmiş bir ters ibraz iptal edildi.</translation>
    </message>
    <message>
        <source>Book the difference to return the money.</source>
        <translation>Tutarı geri aktarmak için farkı muhasebeleştirin.</translation>
    </message>
    <message>
        <source>Resolve the payment&apos;s other cases and Unknown refunds, then book the difference. If the refund failed or is already booked, close the case.</source>
        <translation>Ödemenin diğer vakalarını ve belirsiz iadelerini sonuçlandırın, ardından farkı muhasebeleştirin. İade başarısız olduysa veya zaten kayıtlıysa vakayı kapatın.</translation>
    </message>
</context>
<context>
    <name>ChartLabels</name>
    <message>
        <source>No samples</source>
        <translation>Ölçüm yok</translation>
    </message>
    <message>
        <source>threshold %1</source>
        <translation>eşik %1</translation>
    </message>
</context>
<context>
    <name>ChartLines</name>
    <message>
        <source>peak</source>
        <translation>tepe</translation>
    </message>
    <message>
        <source>average</source>
        <translation>ortalama</translation>
    </message>
    <message>
        <source>peak p99</source>
        <translation>tepe p99</translation>
    </message>
    <message>
        <source>payments</source>
        <translation>ödeme</translation>
    </message>
    <message>
        <source>refunds</source>
        <translation>iade</translation>
    </message>
</context>
<context>
    <name>CustomerWords</name>
    <message>
        <source>Your payment of %1 is being processed. Please do not pay again.</source>
        <translation>%1 tutarındaki ödemeniz işleniyor. Lütfen yeniden ödemeyin.</translation>
    </message>
    <message>
        <source>Your payment of %1 is being checked with the bank. Please do not pay again; we will tell you how it ended.</source>
        <translation>%1 tutarındaki ödemeniz bankayla birlikte inceleniyor. Lütfen yeniden ödemeyin; sonucunu size bildireceğiz.</translation>
    </message>
    <message>
        <source>The bank has not confirmed your payment of %1 yet. Please do not pay again; we will tell you how it ended.</source>
        <translation>Banka %1 tutarındaki ödemenizi henüz doğrulamadı. Lütfen yeniden ödemeyin; sonucunu size bildireceğiz.</translation>
    </message>
    <message>
        <source>Your payment of %1 did not go through, and you were not charged.</source>
        <translation>%1 tutarındaki ödemeniz gerçekleşmedi ve sizden para alınmadı.</translation>
    </message>
    <message>
        <source>Your payment of %1 was charged on %2.</source>
        <translation>%1 tutarındaki ödemeniz %2 tarihinde alındı.</translation>
    </message>
    <message>
        <source>Your payment of %1 was charged on %2 and has been given back in full.</source>
        <translation>%1 tutarındaki ödemeniz %2 tarihinde alındı ve tamamı iade edildi.</translation>
    </message>
    <message>
        <source>Your payment of %1 was charged on %2, and %3 of it has been given back.</source>
        <translation>%1 tutarındaki ödemeniz %2 tarihinde alındı; bunun %3 tutarı iade edildi.</translation>
    </message>
    <message>
        <source>Your payment of %1 was charged on %2. A refund of %3 is being worked on.</source>
        <translation>%1 tutarındaki ödemeniz %2 tarihinde alındı. %3 tutarında bir iade üzerinde çalışılıyor.</translation>
    </message>
</context>
<context>
    <name>DeskStanding</name>
    <message numerus="yes">
        <source>sent %n times</source>
        <translation>
            <numerusform>%n kez gönderildi</numerusform>
        </translation>
    </message>
    <message>
        <source>none: %1, %2</source>
        <comment>how often sent, how often asked</comment>
        <translation>yok: %1, %2</translation>
    </message>
    <message numerus="yes">
        <source>asked %n times</source>
        <translation>
            <numerusform>%n kez soruldu</numerusform>
        </translation>
    </message>
    <message>
        <source>none: %1, not asked yet</source>
        <comment>how often sent</comment>
        <translation>yok: %1, henüz sorulmadı</translation>
    </message>
    <message>
        <source>cannot be asked</source>
        <translation>sorulamaz</translation>
    </message>
    <message>
        <source>being asked</source>
        <translation>soruluyor</translation>
    </message>
    <message>
        <source>next</source>
        <translation>sırada</translation>
    </message>
    <message>
        <source>queued since %1</source>
        <comment>no engine asks</comment>
        <translation>%1 saatinden beri sırada</translation>
    </message>
    <message>
        <source>%1, no engine</source>
        <comment>when it would be asked</comment>
        <translation>%1, motor yok</translation>
    </message>
    <message>
        <source>Proof so far</source>
        <translation>Şimdiye dek kanıt</translation>
    </message>
    <message>
        <source>Last asked</source>
        <translation>Son soru</translation>
    </message>
    <message>
        <source>Asks again</source>
        <translation>Yeniden sorar</translation>
    </message>
    <message>
        <source>With</source>
        <translation>Kimde</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>kimsede değil</translation>
    </message>
    <message>
        <source>%1, away</source>
        <comment>a person</comment>
        <translation>%1, yok</translation>
    </message>
</context>
<context>
    <name>DraftSummary</name>
    <message>
        <source>No lines were read.</source>
        <translation>Hiç satır okunamadı.</translation>
    </message>
    <message>
        <source>pending: %1</source>
        <translation>bekleyen: %1</translation>
    </message>
    <message>
        <source>skipped as failed: %1</source>
        <translation>başarısız olduğu için atlanan: %1</translation>
    </message>
    <message>
        <source>The file cannot be read with this mapping.</source>
        <translation>Dosya bu eşlemeyle okunamıyor.</translation>
    </message>
    <message>
        <source>Rejected rows: %1. The first is in line %2: %3</source>
        <translation>Reddedilen satır: %1. İlki %2. satırda: %3</translation>
    </message>
    <message>
        <source>No total in the file confirms this. Compare it with your bank&apos;s figures.</source>
        <translation>Dosyada bunu doğrulayan bir toplam yok. Bankanın rakamlarıyla karşılaştırın.</translation>
    </message>
    <message>
        <source>The file&apos;s own totals or balances agree.</source>
        <translation>Dosyadaki toplamlar ya da bakiyeler tutuyor.</translation>
    </message>
</context>
<context>
    <name>DrillDown</name>
    <message>
        <source>Show table sizes</source>
        <translation>Tablo boyutlarını göster</translation>
    </message>
    <message>
        <source>Show current lock waits</source>
        <translation>Güncel kilit beklemelerini göster</translation>
    </message>
    <message>
        <source>Show account %1</source>
        <translation>%1 numaralı hesabı göster</translation>
    </message>
    <message>
        <source>Show retried payments</source>
        <translation>Yeniden denenen ödemeleri göster</translation>
    </message>
    <message>
        <source>Show Unknown payments</source>
        <translation>Belirsiz ödemeleri göster</translation>
    </message>
    <message>
        <source>Show payments</source>
        <translation>Ödemeleri göster</translation>
    </message>
    <message>
        <source>Open Reconciliation</source>
        <translation>Mutabakat sayfasını aç</translation>
    </message>
    <message>
        <source>Show Unknown refunds</source>
        <translation>Belirsiz iadeleri göster</translation>
    </message>
</context>
<context>
    <name>EffectView</name>
    <message>
        <source>Now</source>
        <translation>Şimdi</translation>
    </message>
    <message>
        <source>On approval</source>
        <translation>Onayda</translation>
    </message>
    <message>
        <source>When %1 confirms</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 doğrulayınca</translation>
    </message>
    <message>
        <source>when %1 confirms, not before</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 doğrulayınca, daha önce değil</translation>
    </message>
    <message>
        <source>on approval, by an engine</source>
        <translation>onayda, bir motorca</translation>
    </message>
    <message>
        <source>collection</source>
        <translation>tahsilat</translation>
    </message>
    <message>
        <source>clearing</source>
        <translation>takas</translation>
    </message>
    <message>
        <source>suspense</source>
        <translation>askı</translation>
    </message>
    <message>
        <source>losses</source>
        <translation>zararlar</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>Ödeme</translation>
    </message>
    <message>
        <source>Held for refund</source>
        <translation>İade için bloke</translation>
    </message>
    <message>
        <source>Refunded</source>
        <translation>İade edilen</translation>
    </message>
    <message>
        <source>Reservation</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>Held</source>
        <translation>Bloke tutar</translation>
    </message>
    <message>
        <source>Posted</source>
        <translation>Kayıtlı</translation>
    </message>
    <message>
        <source>Reserved</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>Available</source>
        <translation>Kullanılabilir</translation>
    </message>
    <message>
        <source>What follows from it</source>
        <translation>Ondan çıkan sonuç</translation>
    </message>
    <message>
        <source>waits</source>
        <translation>bekliyor</translation>
    </message>
    <message>
        <source>happens</source>
        <translation>gerçekleşir</translation>
    </message>
    <message>
        <source>Cases to look at</source>
        <translation>Bakılacak vakalar</translation>
    </message>
    <message>
        <source>Each of them</source>
        <translation>Her biri</translation>
    </message>
    <message>
        <source>payment …%1</source>
        <translation>ödeme …%1</translation>
    </message>
    <message>
        <source>refund …%1</source>
        <translation>iade …%1</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>ve %n tane daha</numerusform>
        </translation>
    </message>
    <message>
        <source>Payments that were charged</source>
        <translation>Tahsil edilmiş ödemeler</translation>
    </message>
    <message>
        <source>Payments that were not charged</source>
        <translation>Tahsil edilmemiş ödemeler</translation>
    </message>
    <message>
        <source>Refunds that were made</source>
        <translation>Yapılmış iadeler</translation>
    </message>
    <message>
        <source>What has to wait</source>
        <translation>Beklemesi gerekenler</translation>
    </message>
    <message>
        <source>Settled by</source>
        <translation>Kapatan</translation>
    </message>
    <message>
        <source>line %1, %2</source>
        <comment>of a file, the provider&apos;s reference</comment>
        <translation>satır %1, %2</translation>
    </message>
    <message>
        <source>Charge %1</source>
        <comment>the provider&apos;s reference</comment>
        <translation>Tahsilat %1</translation>
    </message>
    <message>
        <source>given back</source>
        <translation>geri verildi</translation>
    </message>
    <message>
        <source>Still missing</source>
        <translation>Hâlâ eksik</translation>
    </message>
    <message>
        <source>Too much</source>
        <translation>Fazla</translation>
    </message>
    <message>
        <source>Case</source>
        <translation>Vaka</translation>
    </message>
    <message>
        <source>open</source>
        <translation>açık</translation>
    </message>
    <message>
        <source>resolved</source>
        <translation>çözüldü</translation>
    </message>
    <message>
        <source>Payout</source>
        <translation>Ödenen para</translation>
    </message>
    <message>
        <source>expected</source>
        <translation>bekleniyor</translation>
    </message>
    <message>
        <source>arrived</source>
        <translation>ulaştı</translation>
    </message>
    <message>
        <source>The payment&apos;s charge</source>
        <translation>Ödemenin tahsilatı</translation>
    </message>
    <message>
        <source>matched</source>
        <translation>eşleşti</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>eksik</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>İade</translation>
    </message>
    <message>
        <source>Refund made at the provider</source>
        <translation>Sağlayıcıda yapılan iade</translation>
    </message>
    <message>
        <source>Failed refund reversed</source>
        <translation>Başarısız iadenin ters kaydı</translation>
    </message>
    <message>
        <source>Chargeback reversed</source>
        <translation>Ters ibraz iptali</translation>
    </message>
    <message>
        <source>Chargeback</source>
        <translation>Ters ibraz</translation>
    </message>
    <message>
        <source>Excess at the provider</source>
        <translation>Sağlayıcıdaki fazla</translation>
    </message>
    <message>
        <source>Shortfall at the provider</source>
        <translation>Sağlayıcıdaki eksik</translation>
    </message>
</context>
<context>
    <name>EngineTables</name>
    <message>
        <source>Running</source>
        <translation>Çalışıyor</translation>
    </message>
    <message>
        <source>Draining</source>
        <translation>Kapanıyor</translation>
    </message>
    <message>
        <source>No heartbeat</source>
        <translation>Sinyal yok</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Durdu</translation>
    </message>
    <message>
        <source>Checking</source>
        <translation>Kontrol ediliyor</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Hazır</translation>
    </message>
    <message>
        <source>No database</source>
        <translation>Veritabanı yok</translation>
    </message>
    <message>
        <source>Commits lost</source>
        <translation>Veri kaybı</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>Hazır değil</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Erişilemiyor</translation>
    </message>
    <message>
        <source>Another process</source>
        <translation>Başka bir süreç</translation>
    </message>
    <message>
        <source>Port not exposed</source>
        <translation>Port dışa kapalı</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Readiness</source>
        <translation>Hizmet durumu</translation>
    </message>
    <message>
        <source>Engine</source>
        <translation>Motor</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>Son sinyal</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Başlangıç</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Sürüm</translation>
    </message>
    <message>
        <source>Admin address</source>
        <translation>Yönetim adresi</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>Roller</translation>
    </message>
    <message>
        <source>Breaker</source>
        <translation>Devre</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>In flight</source>
        <translation>İşlemde</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Yanıt süresi</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>Kullanıcı</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Uygulama</translation>
    </message>
    <message>
        <source>Lock wait</source>
        <translation>Kilit bekleme</translation>
    </message>
    <message>
        <source>Blocked by</source>
        <translation>Engelleyen</translation>
    </message>
    <message>
        <source>longest %1</source>
        <translation>en uzunu %1</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tablo</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>Veri</translation>
    </message>
    <message>
        <source>Growth</source>
        <translation>Artış</translation>
    </message>
    <message>
        <source>Indexes</source>
        <translation>İndeksler</translation>
    </message>
    <message>
        <source>%1 in total, %2 since %3</source>
        <translation>toplam %1, %3 sonrası %2</translation>
    </message>
    <message>
        <source>Closed</source>
        <translation>Normal</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Kesik</translation>
    </message>
    <message>
        <source>Half-open</source>
        <translation>Deneniyor</translation>
    </message>
</context>
<context>
    <name>EntryColumns</name>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
    <message>
        <source>Entry</source>
        <translation>Kayıt</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>Ödeme</translation>
    </message>
    <message>
        <source>Other side</source>
        <translation>Karşı hesap</translation>
    </message>
    <message>
        <source>Debit</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>Credit</source>
        <translation>Alacak</translation>
    </message>
    <message>
        <source>Balance</source>
        <translation>Bakiye</translation>
    </message>
</context>
<context>
    <name>EvidenceFile</name>
    <message>
        <source>%1 is no PDF, PNG or CSV file.</source>
        <translation>%1 bir PDF, PNG ya da CSV dosyası değil.</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>%1 okunamıyor: %2</translation>
    </message>
    <message>
        <source>%1 is empty.</source>
        <translation>%1 boş.</translation>
    </message>
    <message>
        <source>%1 is larger than 10 MiB.</source>
        <translation>%1, 10 MiB&apos;den büyük.</translation>
    </message>
    <message>
        <source>The file is not what was attached: its SHA-256 differs.</source>
        <translation>Dosya eklenen dosya değil: SHA-256 değeri farklı.</translation>
    </message>
    <message>
        <source>The file could not be written.</source>
        <translation>Dosya yazılamadı.</translation>
    </message>
    <message>
        <source>The file could not be written: %1</source>
        <translation>Dosya yazılamadı: %1</translation>
    </message>
    <message>
        <source>No program of this desktop opens it; it lies at %1.</source>
        <translation>Bu masaüstünde açan program yok; dosya %1 konumunda.</translation>
    </message>
    <message>
        <source>The file could not be read: %1</source>
        <translation>Dosya okunamadı: %1</translation>
    </message>
    <message>
        <source>The file is not there.</source>
        <translation>Dosya burada yok.</translation>
    </message>
</context>
<context>
    <name>FileColumns</name>
    <message>
        <source>State</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Dosya</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>Gün</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>Okunan</translation>
    </message>
    <message>
        <source>Settled</source>
        <translation>Kapanan</translation>
    </message>
    <message>
        <source>Cases</source>
        <translation>Vaka</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Fark</translation>
    </message>
    <message>
        <source>Proof</source>
        <translation>Kanıt</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Yaş</translation>
    </message>
    <message>
        <source>Imported by</source>
        <translation>İçe aktaran</translation>
    </message>
</context>
<context>
    <name>FileRowColumns</name>
    <message>
        <source>Line</source>
        <translation>Satır</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Ne</translation>
    </message>
    <message>
        <source>Settled by</source>
        <translation>Eşleşme</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Fark</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Ne oldu</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Neden</translation>
    </message>
    <message>
        <source>As it stands</source>
        <translation>Dosyadaki hâli</translation>
    </message>
</context>
<context>
    <name>FileWords</name>
    <message>
        <source>Lines</source>
        <translation>Satırlar</translation>
    </message>
    <message>
        <source>Lines, %1</source>
        <comment>a currency</comment>
        <translation>Satır, %1</translation>
    </message>
    <message>
        <source>Gross, %1</source>
        <comment>a currency</comment>
        <translation>Brüt, %1</translation>
    </message>
    <message>
        <source>Gross in, %1</source>
        <comment>a currency</comment>
        <translation>Brüt giren, %1</translation>
    </message>
    <message>
        <source>Gross out, %1</source>
        <comment>a currency</comment>
        <translation>Brüt çıkan, %1</translation>
    </message>
    <message>
        <source>Fee, %1</source>
        <comment>a currency</comment>
        <translation>Komisyon, %1</translation>
    </message>
    <message>
        <source>Net, %1</source>
        <comment>a currency</comment>
        <translation>Net, %1</translation>
    </message>
    <message numerus="yes">
        <source>unknown payments complete</source>
        <translation>
            <numerusform>belirsiz ödeme tamamlanır</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>unknown payments fail as not charged</source>
        <translation>
            <numerusform>belirsiz ödeme tahsil edilmedi olarak biter</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>unknown refunds complete</source>
        <translation>
            <numerusform>belirsiz iade tamamlanır</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>wait: something is still under way</source>
        <translation>
            <numerusform>bekler: bir şey hâlâ sürüyor</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>are asked for at the provider first</source>
        <translation>
            <numerusform>önce sağlayıcıya sorulur</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>cases: %1</source>
        <comment>of which kind</comment>
        <translation>
            <numerusform>vaka: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Proved</source>
        <translation>Kanıtlı</translation>
    </message>
    <message>
        <source>Proved, rounded</source>
        <translation>Kanıtlı, yuvarlama</translation>
    </message>
    <message>
        <source>Not proved</source>
        <translation>Kanıtsız</translation>
    </message>
    <message>
        <source>Contradicted</source>
        <translation>Çelişkili</translation>
    </message>
    <message>
        <source>All that the file says of itself holds.</source>
        <translation>Dosyanın kendisi hakkında söylediği her şey tutuyor.</translation>
    </message>
    <message>
        <source>What the file says of itself holds but for the provider&apos;s rounding.</source>
        <translation>Dosyanın kendisi hakkında söyledikleri, sağlayıcının yuvarlaması dışında tutuyor.</translation>
    </message>
    <message>
        <source>The file says nothing of itself that could be checked.</source>
        <translation>Dosya kendisi hakkında denetlenebilecek bir şey söylemiyor.</translation>
    </message>
    <message>
        <source>The file contradicts itself: no line of it counts.</source>
        <translation>Dosya kendisiyle çelişiyor: hiçbir satırı sayılmaz.</translation>
    </message>
    <message>
        <source>It has no end, so what it lacks proves nothing.</source>
        <translation>Sonu yok; bu yüzden onda olmayan bir şey kanıt sayılmaz.</translation>
    </message>
    <message>
        <source>Kept aside</source>
        <translation>Ayrı tutuldu</translation>
    </message>
    <message>
        <source>Held</source>
        <translation>Bekletiliyor</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Açık</translation>
    </message>
    <message>
        <source>Settled</source>
        <translation>Kapandı</translation>
    </message>
    <message>
        <source>brought by hand</source>
        <translation>elle getirildi</translation>
    </message>
    <message>
        <source>from the watched folder</source>
        <translation>izlenen klasörden</translation>
    </message>
    <message>
        <source>from the provider</source>
        <translation>sağlayıcıdan</translation>
    </message>
    <message>
        <source>by command</source>
        <translation>komutla</translation>
    </message>
    <message>
        <source>charge</source>
        <translation>tahsilat</translation>
    </message>
    <message>
        <source>refund</source>
        <translation>iade</translation>
    </message>
    <message>
        <source>part not charged</source>
        <translation>tahsil edilmeyen kısım</translation>
    </message>
    <message>
        <source>refund taken back</source>
        <translation>geri alınan iade</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>iptal</translation>
    </message>
    <message>
        <source>chargeback</source>
        <translation>ters ibraz</translation>
    </message>
    <message>
        <source>chargeback taken back</source>
        <translation>geri alınan ters ibraz</translation>
    </message>
    <message>
        <source>fee</source>
        <translation>komisyon</translation>
    </message>
    <message>
        <source>tax</source>
        <translation>vergi</translation>
    </message>
    <message>
        <source>adjustment</source>
        <translation>düzeltme</translation>
    </message>
    <message>
        <source>reserve</source>
        <translation>karşılık</translation>
    </message>
    <message>
        <source>conversion</source>
        <translation>döviz çevrimi</translation>
    </message>
    <message>
        <source>payout</source>
        <translation>hesaba ödeme</translation>
    </message>
    <message>
        <source>bank entry</source>
        <translation>banka kaydı</translation>
    </message>
    <message>
        <source>our id or the provider&apos;s reference</source>
        <translation>bizim kimliğimiz ya da sağlayıcının referansı</translation>
    </message>
    <message>
        <source>a refund&apos;s own reference</source>
        <translation>iadenin kendi referansı</translation>
    </message>
    <message>
        <source>the merchant&apos;s reference</source>
        <translation>işyerinin referansı</translation>
    </message>
    <message>
        <source>the acquirer&apos;s reference</source>
        <translation>üye bankanın referansı</translation>
    </message>
    <message>
        <source>an instalment</source>
        <translation>bir taksit</translation>
    </message>
    <message>
        <source>one of several captures</source>
        <translation>birkaç tahsilattan biri</translation>
    </message>
    <message>
        <source>the same but for rounding</source>
        <translation>yuvarlama dışında aynı</translation>
    </message>
    <message>
        <source>matched by two people</source>
        <translation>iki kişi eşleştirdi</translation>
    </message>
    <message>
        <source>Waits</source>
        <translation>Bekliyor</translation>
    </message>
    <message>
        <source>no whole period</source>
        <translation>tam bir dönem değil</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Satır %1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation>
            <numerusform>%n satır</numerusform>
        </translation>
    </message>
    <message>
        <source>fee %1, net %2</source>
        <translation>komisyon %1, net %2</translation>
    </message>
    <message>
        <source>by %1</source>
        <comment>a rule</comment>
        <translation>eşleşme: %1</translation>
    </message>
    <message>
        <source>Profile</source>
        <translation>Profil</translation>
    </message>
    <message>
        <source>Charset</source>
        <translation>Karakter kümesi</translation>
    </message>
    <message>
        <source>Separator</source>
        <translation>Ayırıcı</translation>
    </message>
    <message>
        <source>tab</source>
        <translation>sekme</translation>
    </message>
    <message>
        <source>Imported</source>
        <translation>İçe aktarıldı</translation>
    </message>
    <message>
        <source>%1 by %2</source>
        <comment>when, by whom</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Came</source>
        <translation>Geliş</translation>
    </message>
    <message>
        <source>Covers</source>
        <translation>Kapsadığı</translation>
    </message>
    <message>
        <source>SHA-256</source>
        <translation>SHA-256</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>referans</translation>
    </message>
    <message>
        <source>invoice</source>
        <translation>fatura</translation>
    </message>
    <message>
        <source>acquirer</source>
        <translation>üye banka</translation>
    </message>
    <message>
        <source>instalment</source>
        <translation>taksit</translation>
    </message>
    <message>
        <source>captures</source>
        <translation>parça tahsilat</translation>
    </message>
    <message>
        <source>rounding</source>
        <translation>yuvarlama</translation>
    </message>
    <message>
        <source>two people</source>
        <translation>iki kişi</translation>
    </message>
    <message>
        <source>Taken back</source>
        <translation>Geri alındı</translation>
    </message>
    <message>
        <source>But it names no payment of this provider, and lacks many whose outcome is not known: it may be another provider&apos;s, so two people decide.</source>
        <translation>Ama bu sağlayıcının hiçbir ödemesini anmıyor ve sonucu bilinmeyen birçoğu onda yok: başka bir sağlayıcının olabilir, bu yüzden iki kişi karar verir.</translation>
    </message>
    <message>
        <source>Unknown column, not read: %1</source>
        <translation>Bilinmeyen sütun, okunmadı: %1</translation>
    </message>
    <message>
        <source>Not checked: %1</source>
        <translation>Kontrol edilmedi: %1</translation>
    </message>
</context>
<context>
    <name>ImportJob</name>
    <message>
        <source>import %1</source>
        <comment>a file</comment>
        <translation>%1 içe aktarma</translation>
    </message>
    <message>
        <source>look at %1</source>
        <comment>a file</comment>
        <translation>%1 dosyasına bakma</translation>
    </message>
    <message>
        <source>stop the work on %1</source>
        <comment>a file</comment>
        <translation>%1 üzerindeki işi durdurma</translation>
    </message>
    <message>
        <source>let go of %1</source>
        <comment>a file</comment>
        <translation>%1 dosyasını bırakma</translation>
    </message>
    <message>
        <source>Waits for an engine</source>
        <translation>Motor bekliyor</translation>
    </message>
    <message>
        <source>Queued since %1: no engine runs that reads settlement files</source>
        <translation>%1 saatinden beri sırada: mutabakat dosyası okuyan motor çalışmıyor</translation>
    </message>
    <message>
        <source>Reading and proving it</source>
        <translation>Okunuyor ve kanıtlanıyor</translation>
    </message>
    <message>
        <source>Taking its lines</source>
        <translation>Satırları alınıyor</translation>
    </message>
    <message>
        <source>Matching its lines with payments</source>
        <translation>Satırları ödemelerle eşleştiriliyor</translation>
    </message>
    <message>
        <source>An engine takes it up</source>
        <translation>Bir motor üstleniyor</translation>
    </message>
</context>
<context>
    <name>MappingLabels</name>
    <message>
        <source>Ignore</source>
        <translation>Yok say</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Debit (money out)</source>
        <translation>Borç (çıkan)</translation>
    </message>
    <message>
        <source>Credit (money in)</source>
        <translation>Alacak (giren)</translation>
    </message>
    <message>
        <source>Fee</source>
        <translation>Komisyon</translation>
    </message>
    <message>
        <source>Net amount</source>
        <translation>Net tutar</translation>
    </message>
    <message>
        <source>Running balance</source>
        <translation>Bakiye</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>Para birimi</translation>
    </message>
    <message>
        <source>Transaction type</source>
        <translation>İşlem türü</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Debit/credit mark</source>
        <translation>Borç/alacak işareti</translation>
    </message>
    <message>
        <source>Transaction date</source>
        <translation>İşlem tarihi</translation>
    </message>
    <message>
        <source>Time of day</source>
        <translation>İşlem saati</translation>
    </message>
    <message>
        <source>Booking date</source>
        <translation>Kayıt tarihi</translation>
    </message>
    <message>
        <source>Value date</source>
        <translation>Valör tarihi</translation>
    </message>
    <message>
        <source>Order number</source>
        <translation>Sipariş no</translation>
    </message>
    <message>
        <source>Operation id</source>
        <translation>İşlem kimliği</translation>
    </message>
    <message>
        <source>Provider reference</source>
        <translation>Sağlayıcı referansı</translation>
    </message>
    <message>
        <source>Bank reference</source>
        <translation>Banka referansı</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Açıklama</translation>
    </message>
    <message>
        <source>Original charge reference</source>
        <translation>Asıl işlemin referansı</translation>
    </message>
    <message>
        <source>Refund or line reference</source>
        <translation>İade ya da satır referansı</translation>
    </message>
    <message>
        <source>Payout reference</source>
        <translation>Hesaba ödeme referansı</translation>
    </message>
    <message>
        <source>Authorization code</source>
        <translation>Provizyon kodu</translation>
    </message>
    <message>
        <source>RRN</source>
        <translation>RRN</translation>
    </message>
    <message>
        <source>ARN</source>
        <translation>ARN</translation>
    </message>
    <message>
        <source>End-to-end id</source>
        <translation>Uçtan uca kimlik</translation>
    </message>
    <message>
        <source>Terminal</source>
        <translation>Terminal</translation>
    </message>
    <message>
        <source>Merchant or account number</source>
        <translation>Üye işyeri ya da hesap no</translation>
    </message>
    <message>
        <source>Card number</source>
        <translation>Kart no</translation>
    </message>
    <message>
        <source>Instalment number</source>
        <translation>Taksit sırası</translation>
    </message>
    <message>
        <source>Instalment count</source>
        <translation>Taksit sayısı</translation>
    </message>
    <message>
        <source>Customer&apos;s amount</source>
        <translation>Müşterinin ödediği tutar</translation>
    </message>
    <message>
        <source>Customer&apos;s currency</source>
        <translation>Müşterinin para birimi</translation>
    </message>
    <message>
        <source>Net debit</source>
        <translation>Net borç</translation>
    </message>
    <message>
        <source>Net credit</source>
        <translation>Net alacak</translation>
    </message>
    <message>
        <source>Net currency</source>
        <translation>Net tutarın para birimi</translation>
    </message>
    <message>
        <source>Fee currency</source>
        <translation>Komisyonun para birimi</translation>
    </message>
    <message>
        <source>Fee debit/credit mark</source>
        <translation>Komisyonun borç/alacak işareti</translation>
    </message>
    <message>
        <source>Payout total</source>
        <translation>Hesaba ödeme toplamı</translation>
    </message>
    <message>
        <source>Payout date</source>
        <translation>Hesaba geçiş tarihi</translation>
    </message>
    <message>
        <source>Remarks</source>
        <translation>Notlar</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Saat dilimi</translation>
    </message>
    <message>
        <source>Completed: import</source>
        <translation>Başarılı: içe aktar</translation>
    </message>
    <message>
        <source>Pending: provisional</source>
        <translation>Bekliyor: geçici</translation>
    </message>
    <message>
        <source>Failed: skip</source>
        <translation>Başarısız: atla</translation>
    </message>
    <message>
        <source>Charge</source>
        <translation>Tahsilat</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>İade</translation>
    </message>
    <message>
        <source>Void</source>
        <translation>İptal</translation>
    </message>
    <message>
        <source>Chargeback</source>
        <translation>Ters ibraz</translation>
    </message>
    <message>
        <source>Payout</source>
        <translation>Hesaba ödeme</translation>
    </message>
    <message>
        <source>Refund reversal</source>
        <translation>İade iptali</translation>
    </message>
    <message>
        <source>Chargeback reversal</source>
        <translation>Ters ibraz iptali</translation>
    </message>
    <message>
        <source>Capture reversal</source>
        <translation>Kısmi tahsilat iptali</translation>
    </message>
    <message>
        <source>Tax</source>
        <translation>Vergi</translation>
    </message>
    <message>
        <source>Adjustment</source>
        <translation>Düzeltme</translation>
    </message>
    <message>
        <source>Reserve</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>Currency conversion</source>
        <translation>Döviz çevrimi</translation>
    </message>
    <message>
        <source>Bank entry</source>
        <translation>Hesap hareketi</translation>
    </message>
    <message>
        <source>Title: check each time</source>
        <translation>Başlık: hep kontrol et</translation>
    </message>
    <message>
        <source>States the currency</source>
        <translation>Para birimini belirtir</translation>
    </message>
    <message>
        <source>Total: check</source>
        <translation>Toplam: kontrol et</translation>
    </message>
    <message>
        <source>Balance: check</source>
        <translation>Bakiye: kontrol et</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Atla</translation>
    </message>
    <message>
        <source>Transaction</source>
        <translation>İşlem</translation>
    </message>
    <message>
        <source>Provider settlement</source>
        <translation>Sağlayıcı hesap dökümü</translation>
    </message>
    <message>
        <source>All provider transactions</source>
        <translation>Sağlayıcının tüm işlemleri</translation>
    </message>
    <message>
        <source>Bank account statement</source>
        <translation>Banka hesap ekstresi</translation>
    </message>
    <message>
        <source>Minus sign in the amount</source>
        <translation>Tutardaki eksi işareti</translation>
    </message>
    <message>
        <source>By transaction type</source>
        <translation>İşlem türüne göre</translation>
    </message>
    <message>
        <source>By debit/credit mark</source>
        <translation>Borç/alacak işaretine göre</translation>
    </message>
    <message>
        <source>Debit and credit columns</source>
        <translation>Borç ve alacak sütunları</translation>
    </message>
    <message>
        <source>Comma: 1.234,56</source>
        <translation>Virgül: 1.234,56</translation>
    </message>
    <message>
        <source>Point: 1,234.56</source>
        <translation>Nokta: 1,234.56</translation>
    </message>
    <message>
        <source>Day first: 31/12/2026</source>
        <translation>Önce gün: 31/12/2026</translation>
    </message>
    <message>
        <source>Month first: 12/31/2026</source>
        <translation>Önce ay: 12/31/2026</translation>
    </message>
    <message>
        <source>Year first: 2026-12-31</source>
        <translation>Önce yıl: 2026-12-31</translation>
    </message>
    <message>
        <source>(empty)</source>
        <translation>(boş)</translation>
    </message>
    <message>
        <source>A cost is positive</source>
        <translation>Kesinti pozitif yazılır</translation>
    </message>
    <message>
        <source>A cost is negative</source>
        <translation>Kesinti negatif yazılır</translation>
    </message>
    <message>
        <source>None: 123456 is 1,234.56</source>
        <translation>Yok: 123456 = 1.234,56</translation>
    </message>
</context>
<context>
    <name>MappingRules</name>
    <message>
        <source>Column “%1” may change what a row means. Choose its role, or ignore it.</source>
        <translation>“%1” sütunu satırın anlamını değiştirebilir. Rolünü seçin ya da yok sayın.</translation>
    </message>
    <message>
        <source>Column “%1” has the same role as another column. Change one of them.</source>
        <translation>“%1” sütununun rolü başka bir sütunla aynı. Birini değiştirin.</translation>
    </message>
    <message>
        <source>Column “%1” has too many different values for this role.</source>
        <translation>“%1” sütununda bu rol için çok fazla farklı değer var.</translation>
    </message>
    <message>
        <source>Column “%1” has no dates in a supported format. Month names cannot be read.</source>
        <translation>“%1” sütununda desteklenen biçimde tarih yok. Ay adları okunamaz.</translation>
    </message>
    <message>
        <source>Choose either an amount column, or debit and credit columns.</source>
        <translation>Bir tutar sütunu ya da borç ve alacak sütunları seçin.</translation>
    </message>
    <message>
        <source>Choose a date column.</source>
        <translation>Bir tarih sütunu seçin.</translation>
    </message>
    <message>
        <source>Choose what “%1” means in column “%2”.</source>
        <translation>“%2” sütunundaki “%1” değerinin anlamını seçin.</translation>
    </message>
    <message>
        <source>“%1” in column “%2” must mean the same as in the other column.</source>
        <translation>“%2” sütunundaki “%1” değeri diğer sütundakiyle aynı anlamda olmalı.</translation>
    </message>
    <message>
        <source>Choose how to read the row “%1”.</source>
        <translation>“%1” satırının nasıl okunacağını seçin.</translation>
    </message>
    <message>
        <source>The amounts use both decimal marks. Choose one.</source>
        <translation>Tutarlarda iki ondalık ayırıcı da kullanılmış. Birini seçin.</translation>
    </message>
    <message>
        <source>The dates do not show whether the day or the month comes first. Choose one.</source>
        <translation>Tarihlerden günün mü ayın mı önce geldiği anlaşılmıyor. Birini seçin.</translation>
    </message>
    <message>
        <source>This sign rule does not fit the chosen columns.</source>
        <translation>Bu işaret kuralı seçilen sütunlara uymuyor.</translation>
    </message>
    <message>
        <source>This sign rule does not use the debit/credit column. Ignore that column.</source>
        <translation>Bu işaret kuralı borç/alacak sütununu kullanmaz. O sütunu yok sayın.</translation>
    </message>
    <message>
        <source>The file does not state one currency. Choose it.</source>
        <translation>Dosyada tek bir para birimi belirtilmemiş. Para birimini seçin.</translation>
    </message>
    <message>
        <source>This row holds data. Choose the row with the column names, or add one to the file.</source>
        <translation>Bu satır veri içeriyor. Sütun adlarının olduğu satırı seçin ya da dosyaya ekleyin.</translation>
    </message>
    <message>
        <source>The amounts fit more than one format. Choose one.</source>
        <translation>Tutarlar birden çok biçime uyuyor. Birini seçin.</translation>
    </message>
</context>
<context>
    <name>MessageActions</name>
    <message>
        <source>retry messages (%1)</source>
        <translation>mesajları yeniden deneme (%1)</translation>
    </message>
    <message>
        <source>discard messages (%1)</source>
        <translation>mesajları silme (%1)</translation>
    </message>
    <message>
        <source>Messages queued for retry: %1.</source>
        <translation>%1 mesaj yeniden denenmek üzere sıraya alındı.</translation>
    </message>
    <message>
        <source>Messages discarded: %1.</source>
        <translation>%1 mesaj silindi.</translation>
    </message>
    <message>
        <source>Skipped: %1 (no longer parked).</source>
        <translation>%1 mesaj atlandı (artık askıda değil).</translation>
    </message>
    <message>
        <source>Skipped: %1 (already due, busy or gone).</source>
        <translation>%1 mesaj atlandı (zaten sırada, kullanımda veya artık yok).</translation>
    </message>
</context>
<context>
    <name>MessageFilter</name>
    <message>
        <source>“%1” is not a field. Use one of: %2.</source>
        <translation>“%1” geçerli bir alan değil. Şunlardan birini kullanın: %2.</translation>
    </message>
    <message>
        <source>“%1:” needs a value.</source>
        <translation>“%1:” için bir değer girin.</translation>
    </message>
    <message>
        <source>“%1” is not a stage. Use one of: %2.</source>
        <translation>“%1” geçerli bir aşama değil. Şunlardan birini kullanın: %2.</translation>
    </message>
    <message>
        <source>“%1” is not a message type, such as payment.completed.</source>
        <translation>“%1” geçerli bir mesaj türü değil. Örnek: payment.completed.</translation>
    </message>
    <message>
        <source>“%1” is not a complete payment id.</source>
        <translation>“%1” tam bir ödeme kimliği değil.</translation>
    </message>
    <message>
        <source>A quotation mark is not closed.</source>
        <translation>Bir tırnak işareti kapanmamış.</translation>
    </message>
    <message>
        <source>“%1:” can be used only once.</source>
        <translation>“%1:” yalnızca bir kez kullanılabilir.</translation>
    </message>
</context>
<context>
    <name>Messages</name>
    <message>
        <source>Outbox</source>
        <translation>Giden kutusu</translation>
    </message>
    <message>
        <source>Worker queue</source>
        <translation>İş kuyruğu</translation>
    </message>
    <message>
        <source>Webhook</source>
        <translation>Webhook</translation>
    </message>
    <message>
        <source>Parked</source>
        <comment>a message</comment>
        <translation>Askıda</translation>
    </message>
    <message>
        <source>Blocked</source>
        <comment>a message</comment>
        <translation>Engellendi</translation>
    </message>
    <message>
        <source>Retrying</source>
        <comment>a message</comment>
        <translation>Deneniyor</translation>
    </message>
    <message>
        <source>Waiting</source>
        <comment>a message</comment>
        <translation>Bekliyor</translation>
    </message>
    <message>
        <source>After an earlier message</source>
        <translation>Önceki mesajdan sonra</translation>
    </message>
    <message>
        <source>Due since %1</source>
        <translation>Sırada (%1)</translation>
    </message>
</context>
<context>
    <name>MetricText</name>
    <message>
        <source>Peak TPS</source>
        <translation>Tepe TPS</translation>
    </message>
    <message>
        <source>Most payments accepted in one second.</source>
        <translation>Bir saniyede kabul edilen en yüksek ödeme sayısı.</translation>
    </message>
    <message>
        <source>Check which merchant sends the traffic, and watch latency.</source>
        <translation>Trafiği gönderen işyerini bulun ve yanıt süresini izleyin.</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Yanıt süresi</translation>
    </message>
    <message>
        <source>Time from a payment request to its response. By provider: the charge call.</source>
        <translation>Ödeme isteğinden yanıta kadar geçen süre. Sağlayıcı bazında: tahsilat çağrısının süresi.</translation>
    </message>
    <message>
        <source>Compare the providers&apos; latency, then check lock waits.</source>
        <translation>Sağlayıcı yanıt sürelerine ve kilit beklemelerine bakın.</translation>
    </message>
    <message>
        <source>Duplicate ratio</source>
        <translation>Mükerrer istek oranı</translation>
    </message>
    <message>
        <source>Share of payment requests whose idempotency key already existed.</source>
        <translation>Idempotency anahtarı daha önce kullanılmış ödeme isteklerinin oranı.</translation>
    </message>
    <message>
        <source>Ask the merchant to check its timeout and retry backoff.</source>
        <translation>İşyerine zaman aşımı ve yeniden deneme ayarlarını sorun.</translation>
    </message>
    <message>
        <source>Key conflicts</source>
        <translation>Anahtar çakışması</translation>
    </message>
    <message>
        <source>Requests per second that hit an existing idempotency key or invoice.</source>
        <translation>Mevcut bir idempotency anahtarı veya faturayla çakışan saniyelik istek sayısı.</translation>
    </message>
    <message>
        <source>Ask the merchant why it reuses keys or invoice numbers.</source>
        <translation>İşyerine anahtar veya fatura tekrarının nedenini sorun.</translation>
    </message>
    <message>
        <source>Lock wait</source>
        <translation>Kilit bekleme</translation>
    </message>
    <message>
        <source>Time that engine connections wait for database locks, per second.</source>
        <translation>Motor bağlantılarının saniye başına veritabanı kilidi bekleme süresi.</translation>
    </message>
    <message>
        <source>Find the blocking transaction on the Engines page.</source>
        <translation>Engelleyen işlemi Motorlar sayfasında bulun.</translation>
    </message>
    <message>
        <source>Hot account share</source>
        <translation>Yoğun hesap payı</translation>
    </message>
    <message>
        <source>Share of the last minute&apos;s payments that touch the busiest account.</source>
        <translation>En yoğun hesabın son bir dakikadaki ödemeler içindeki payı.</translation>
    </message>
    <message>
        <source>If lock waits rise, change the account&apos;s posting mode.</source>
        <translation>Kilit beklemesi artarsa hesabın kayıt modunu değiştirin.</translation>
    </message>
    <message>
        <source>Unknown payments</source>
        <translation>Belirsiz ödemeler</translation>
    </message>
    <message>
        <source>Payments and refunds whose outcome is not known.</source>
        <translation>Sonucu bilinmeyen ödeme ve iadeler.</translation>
    </message>
    <message>
        <source>Contact the provider, then review the Unknown page.</source>
        <translation>Sağlayıcıyla görüşüp Belirsiz sayfasını inceleyin.</translation>
    </message>
    <message>
        <source>Reconcile age</source>
        <translation>Mutabakat gecikmesi</translation>
    </message>
    <message>
        <source>Age of the oldest Unknown payment or refund, or unapplied settlement result.</source>
        <translation>En eski belirsiz ödemenin, iadenin veya işlenmemiş mutabakat sonucunun bekleme süresi.</translation>
    </message>
    <message>
        <source>Import or approve the provider&apos;s settlement file.</source>
        <translation>Sağlayıcının mutabakat dosyasını yükleyin veya onaylayın.</translation>
    </message>
    <message>
        <source>Outbox backlog</source>
        <translation>Bekleyen mesajlar</translation>
    </message>
    <message>
        <source>Messages not yet handed to the broker.</source>
        <translation>Mesaj kuyruğuna henüz iletilmemiş mesajlar.</translation>
    </message>
    <message>
        <source>Index size</source>
        <translation>İndeks boyutu</translation>
    </message>
    <message>
        <source>Size of all indexes. The Engines page lists each table.</source>
        <translation>Tüm indekslerin boyutu. Tablo dökümü Motorlar sayfasındadır.</translation>
    </message>
    <message>
        <source>Oldest Unknown payment</source>
        <translation>En eski belirsiz ödeme</translation>
    </message>
    <message>
        <source>Age of the oldest payment whose outcome is not known.</source>
        <translation>Sonucu bilinmeyen en eski ödemenin bekleme süresi.</translation>
    </message>
    <message>
        <source>Get the outcome from the provider and request a resolution.</source>
        <translation>Sonucu sağlayıcıdan öğrenip sonuçlandırma talebi açın.</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 sn</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 dk</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 sa</translation>
    </message>
    <message>
        <source>per second</source>
        <translation>adet/saniye</translation>
    </message>
    <message>
        <source>milliseconds</source>
        <translation>milisaniye</translation>
    </message>
    <message>
        <source>milliseconds per second</source>
        <translation>milisaniye/saniye</translation>
    </message>
    <message>
        <source>percent</source>
        <translation>yüzde</translation>
    </message>
    <message>
        <source>count</source>
        <translation>adet</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>saniye</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>saat</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>bayt</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/sn</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Kapalı</translation>
    </message>
    <message>
        <source>Open the Messages page, and check the relay and the broker.</source>
        <translation>Mesajlar sayfasını açın; aktarıcıyı ve mesaj kuyruğunu kontrol edin.</translation>
    </message>
</context>
<context>
    <name>Overview</name>
    <message>
        <source>peak %1</source>
        <comment>the most in one second of the last minute</comment>
        <translation>en çok %1</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>%1 saatinden beri</translation>
    </message>
    <message>
        <source>nothing is held</source>
        <translation>bloke yok</translation>
    </message>
    <message>
        <source>%1 held</source>
        <translation>%1 bloke</translation>
    </message>
    <message>
        <source>/s</source>
        <comment>a second</comment>
        <translation>/sn</translation>
    </message>
    <message>
        <source>/min</source>
        <comment>a minute</comment>
        <translation>/dk</translation>
    </message>
    <message>
        <source>%1 +%2</source>
        <comment>money, and how many more currencies</comment>
        <translation>%1 +%2</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>Ödemeler</translation>
    </message>
    <message>
        <source>Completed</source>
        <translation>Tamamlanan</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Başarısız</translation>
    </message>
    <message>
        <source>Oldest processing</source>
        <translation>En eski işlenen</translation>
    </message>
    <message numerus="yes">
        <source>%n payments</source>
        <translation>
            <numerusform>%n ödeme</numerusform>
        </translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Belirsiz</translation>
    </message>
    <message>
        <source>until there is proof</source>
        <translation>kanıt gelene kadar</translation>
    </message>
    <message>
        <source>Oldest unknown</source>
        <translation>En eski belirsiz</translation>
    </message>
    <message>
        <source>every outcome is known</source>
        <translation>her sonuç biliniyor</translation>
    </message>
    <message>
        <source>oldest %1</source>
        <translation>en eskisi %1</translation>
    </message>
    <message>
        <source>reservation finalized</source>
        <translation>bloke kesinleşti</translation>
    </message>
    <message>
        <source>in all</source>
        <translation>toplam</translation>
    </message>
    <message>
        <source>reservation released</source>
        <translation>bloke kaldırıldı</translation>
    </message>
    <message>
        <source>Books not checked</source>
        <translation>Defterler denetlenmedi</translation>
    </message>
    <message>
        <source>Books balance</source>
        <translation>Defterler tutuyor</translation>
    </message>
    <message>
        <source>Books do not balance</source>
        <translation>Defterler tutmuyor</translation>
    </message>
    <message>
        <source>Books not checked now</source>
        <translation>Defterler şu an denetlenmiyor</translation>
    </message>
    <message>
        <source>an engine checks them every 10 s; none has yet</source>
        <translation>bir motor 10 saniyede bir denetler; henüz denetleyen olmadı</translation>
    </message>
    <message>
        <source>checked %1, %2 ago</source>
        <translation>denetim %1, %2 önce</translation>
    </message>
    <message>
        <source>%1: no engine checks</source>
        <translation>%1: denetleyen motor yok</translation>
    </message>
    <message>
        <source>%1 accounts, %2 entries in %3</source>
        <translation>%1 hesap, %2 kayıt, %3</translation>
    </message>
    <message>
        <source>Account %1</source>
        <translation>Hesap %1</translation>
    </message>
    <message>
        <source>Reserved on account %1</source>
        <translation>Hesap %1 bloke tutarı</translation>
    </message>
    <message>
        <source>Transaction %1</source>
        <translation>İşlem %1</translation>
    </message>
    <message>
        <source>runs</source>
        <translation>çalışıyor</translation>
    </message>
    <message>
        <source>drains</source>
        <translation>kapanıyor, yeni ödeme almıyor</translation>
    </message>
    <message>
        <source>silent</source>
        <translation>sessiz</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>durdu</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1 önce</translation>
    </message>
    <message>
        <source>for %1</source>
        <translation>%1</translation>
    </message>
</context>
<context>
    <name>PaymentColumns</name>
    <message>
        <source>State</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>Ödeme</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Oluşturma</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Anahtar</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Customer</source>
        <translation>Müşteri</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
</context>
<context>
    <name>PaymentWords</name>
    <message>
        <source>No answer came after the request was sent</source>
        <translation>İstek gönderildikten sonra yanıt gelmedi</translation>
    </message>
    <message>
        <source>The provider&apos;s answer could not be read</source>
        <translation>Sağlayıcının yanıtı okunamadı</translation>
    </message>
    <message>
        <source>The provider says another amount than was asked for</source>
        <translation>Sağlayıcı istenenden başka bir tutar bildiriyor</translation>
    </message>
    <message>
        <source>The provider answered for another operation</source>
        <translation>Sağlayıcı başka bir işlem için yanıt verdi</translation>
    </message>
    <message>
        <source>The provider is still working on it</source>
        <translation>Sağlayıcı hâlâ üzerinde çalışıyor</translation>
    </message>
    <message>
        <source>It could not be sent before its deadline</source>
        <translation>Son gönderme anından önce gönderilemedi</translation>
    </message>
    <message>
        <source>Its deadline for sending has passed</source>
        <translation>Son gönderme anı geçti</translation>
    </message>
    <message>
        <source>The account has too little money</source>
        <translation>Hesapta yeterli para yok</translation>
    </message>
    <message>
        <source>The account is closed</source>
        <translation>Hesap kapalı</translation>
    </message>
    <message>
        <source>The provider declined it</source>
        <translation>Sağlayıcı reddetti</translation>
    </message>
    <message>
        <source>there is a payment for this invoice already</source>
        <translation>bu fatura için zaten bir ödeme var</translation>
    </message>
    <message>
        <source>The provider answered with HTTP status %1</source>
        <translation>Sağlayıcı HTTP %1 durumuyla yanıt verdi</translation>
    </message>
    <message>
        <source>Declined with the code %1</source>
        <translation>%1 koduyla reddedildi</translation>
    </message>
    <message>
        <source>%1 captured it</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 tahsil etti</translation>
    </message>
    <message>
        <source>%1 declined it</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 reddetti</translation>
    </message>
    <message>
        <source>%1 answered: no proof</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 yanıt verdi: kanıt yok</translation>
    </message>
    <message>
        <source>%1×</source>
        <comment>how often</comment>
        <translation>%1×</translation>
    </message>
    <message>
        <source>Claimed by %1</source>
        <comment>an engine&apos;s name</comment>
        <translation>%1 üstlendi</translation>
    </message>
    <message>
        <source>an engine</source>
        <translation>bir motor</translation>
    </message>
    <message>
        <source>key %1</source>
        <translation>anahtar %1</translation>
    </message>
    <message>
        <source>Accepted, %1 reserved</source>
        <translation>Kabul edildi, %1 bloke edildi</translation>
    </message>
    <message>
        <source>Declined: %1</source>
        <translation>Reddedildi: %1</translation>
    </message>
    <message>
        <source>Sent to %1, attempt %2</source>
        <translation>%1 sağlayıcısına gönderildi, deneme %2</translation>
    </message>
    <message>
        <source>Not sent: no connection to the provider</source>
        <translation>Gönderilmedi: sağlayıcıya bağlantı yok</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>Yanıt yok</translation>
    </message>
    <message>
        <source>%1 went on with it</source>
        <comment>an engine&apos;s name</comment>
        <translation>%1 işi sürdürdü</translation>
    </message>
    <message>
        <source>Another engine</source>
        <translation>Başka bir motor</translation>
    </message>
    <message>
        <source>%1 found that another engine had gone on</source>
        <translation>%1 başka bir motorun sürdürdüğünü gördü</translation>
    </message>
    <message>
        <source>An engine</source>
        <translation>Bir motor</translation>
    </message>
    <message>
        <source>Asked %1</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 sağlayıcısına soruldu</translation>
    </message>
    <message>
        <source>Same request again, answered 409</source>
        <translation>Aynı istek yine geldi, 409 yanıtı verildi</translation>
    </message>
    <message>
        <source>Another request with this key, refused with 422</source>
        <translation>Bu anahtarla başka bir istek, 422 ile geri çevrildi</translation>
    </message>
    <message>
        <source>Same request again, stored answer given</source>
        <translation>Aynı istek yine geldi, saklı yanıt verildi</translation>
    </message>
    <message>
        <source>Refused: %1</source>
        <translation>Geri çevrildi: %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>what happened: the state it led to</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source> (character %1)</source>
        <translation> (%1. karakter)</translation>
    </message>
    <message>
        <source> Did you mean %1?</source>
        <translation> %1 mi demek istediniz?</translation>
    </message>
    <message>
        <source>“%1” is not a field.</source>
        <translation>“%1” bir alan değil.</translation>
    </message>
    <message>
        <source>“%1” is not a state.</source>
        <translation>“%1” bir durum değil.</translation>
    </message>
    <message>
        <source>“%1” is not a day; write today, yesterday or 2026-03-05.</source>
        <translation>“%1” bir gün değil; today, yesterday ya da 2026-03-05 yazın.</translation>
    </message>
    <message>
        <source>“%1” is not an account; write 101 or 101..199.</source>
        <translation>“%1” bir hesap değil; 101 ya da 101..199 yazın.</translation>
    </message>
    <message>
        <source>“%1” is not a whole operation id.</source>
        <translation>“%1” tam bir işlem kimliği değil.</translation>
    </message>
    <message>
        <source>“%1” says again what another word says.</source>
        <translation>“%1” başka bir sözcüğün dediğini yineliyor.</translation>
    </message>
    <message>
        <source>“%1:” wants a value after the colon.</source>
        <translation>“%1:” iki noktadan sonra bir değer ister.</translation>
    </message>
    <message>
        <source>A quotation mark is not closed.</source>
        <translation>Bir tırnak işareti kapanmamış.</translation>
    </message>
    <message>
        <source>No answer within %1 after the request was sent</source>
        <translation>İstek gönderildikten sonra %1 içinde yanıt gelmedi</translation>
    </message>
    <message>
        <source>The provider&apos;s answer proves nothing (%1)</source>
        <translation>Sağlayıcının yanıtı bir şey kanıtlamıyor (%1)</translation>
    </message>
    <message>
        <source>under way</source>
        <translation>sürüyor</translation>
    </message>
    <message>
        <source>not sent</source>
        <translation>gönderilmedi</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>yanıt yok</translation>
    </message>
    <message>
        <source>answered with HTTP %1</source>
        <translation>HTTP %1 ile yanıtlandı</translation>
    </message>
    <message>
        <source>answered</source>
        <translation>yanıtlandı</translation>
    </message>
    <message>
        <source>Why unknown</source>
        <translation>Neden belirsiz</translation>
    </message>
    <message>
        <source>sent after the time to send it by</source>
        <translation>gönderilmesi gereken süreden sonra gönderildi</translation>
    </message>
    <message>
        <source>the provider charged another amount</source>
        <translation>sağlayıcı başka bir tutar tahsil etti</translation>
    </message>
    <message>
        <source>charged by the provider after it had failed</source>
        <translation>başarısız sayıldıktan sonra sağlayıcı tahsil etti</translation>
    </message>
    <message>
        <source>declined by the provider after it had completed</source>
        <translation>tamamlandıktan sonra sağlayıcı reddetti</translation>
    </message>
    <message>
        <source>the provider&apos;s answer could not be booked</source>
        <translation>sağlayıcının yanıtı deftere işlenemedi</translation>
    </message>
    <message>
        <source>A settlement file of %1 shows that it was charged</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 mutabakat dosyası tahsil edildiğini gösteriyor</translation>
    </message>
    <message>
        <source>The complete settlement files of %1 lack it</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 tam mutabakat dosyalarında yok</translation>
    </message>
    <message>
        <source>A settlement file of %1 tells of it</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 mutabakat dosyasında geçiyor</translation>
    </message>
    <message>
        <source>Settled by files of %1: it was not charged</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 dosyalarıyla kapandı: tahsil edilmemiş</translation>
    </message>
    <message>
        <source>a settlement file tells a charge that is no payment here</source>
        <translation>mutabakat dosyasında burada ödemesi olmayan bir tahsilat var</translation>
    </message>
    <message>
        <source>missing from complete settlement files</source>
        <translation>tam mutabakat dosyalarında yok</translation>
    </message>
    <message>
        <source>told by a settlement file after it was written off</source>
        <translation>zarar yazıldıktan sonra bir mutabakat dosyası bildirdi</translation>
    </message>
    <message>
        <source>the customer&apos;s bank has taken the money back</source>
        <translation>müşterinin bankası parayı geri aldı</translation>
    </message>
    <message>
        <source>a settlement file tells a known line with other content</source>
        <translation>mutabakat dosyası bilinen bir satırı başka içerikle bildiriyor</translation>
    </message>
    <message>
        <source>less was paid out than the provider says</source>
        <translation>sağlayıcının dediğinden az ödendi</translation>
    </message>
    <message>
        <source>more was paid out than the provider says</source>
        <translation>sağlayıcının dediğinden fazla ödendi</translation>
    </message>
    <message>
        <source>a payout has not arrived on the bank account</source>
        <translation>bir ödeme banka hesabına ulaşmadı</translation>
    </message>
    <message>
        <source>the provider tells a second charge</source>
        <translation>sağlayıcı ikinci bir tahsilat bildiriyor</translation>
    </message>
    <message>
        <source>Case</source>
        <translation>Vaka</translation>
    </message>
    <message>
        <source>%1 gave it back unsent</source>
        <comment>an engine&apos;s name</comment>
        <translation>%1 göndermeden geri verdi</translation>
    </message>
    <message>
        <source>Written again after the database had lost it</source>
        <translation>Veritabanı kaybettikten sonra yeniden yazıldı</translation>
    </message>
    <message>
        <source>Still holds</source>
        <translation>Hâlâ geçerli</translation>
    </message>
    <message>
        <source>the reservation, until there is proof</source>
        <translation>bloke, kanıt gelene kadar</translation>
    </message>
    <message>
        <source>Ends with</source>
        <translation>Bitiren</translation>
    </message>
    <message>
        <source>the provider&apos;s answer, settlement, or two people</source>
        <translation>sağlayıcının yanıtı, mutabakat ya da iki kişi</translation>
    </message>
    <message>
        <source>Why failed</source>
        <translation>Neden başarısız</translation>
    </message>
    <message>
        <source>Decline code</source>
        <translation>Ret kodu</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Anahtar</translation>
    </message>
    <message>
        <source>Accounts</source>
        <translation>Hesaplar</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>%1 hesabından %2 hesabına</translation>
    </message>
    <message>
        <source>Ended</source>
        <translation>Bitiş</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Customer</source>
        <translation>Müşteri</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Açıklama</translation>
    </message>
    <message>
        <source>First seen</source>
        <translation>İlk görülme</translation>
    </message>
    <message>
        <source>Key&apos;s record</source>
        <translation>Anahtar kaydı</translation>
    </message>
    <message>
        <source>past its retention</source>
        <translation>saklama süresi doldu</translation>
    </message>
    <message>
        <source>Key ends</source>
        <translation>Anahtarın sonu</translation>
    </message>
    <message>
        <source>Fingerprint</source>
        <translation>Parmak izi</translation>
    </message>
    <message>
        <source>Repeats get</source>
        <translation>Tekrarlar alır</translation>
    </message>
    <message>
        <source>the stored answer, HTTP %1</source>
        <translation>saklı yanıt, HTTP %1</translation>
    </message>
    <message>
        <source>409, until it has ended</source>
        <translation>409, bitene kadar</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Denemeler</translation>
    </message>
    <message>
        <source>Inquiries</source>
        <translation>Sorgular</translation>
    </message>
    <message>
        <source>Repeats</source>
        <translation>Tekrarlar</translation>
    </message>
    <message>
        <source>Earlier claim of this key: %1</source>
        <translation>Bu anahtarın önceki üstlenilmesi: %1</translation>
    </message>
    <message>
        <source>Payment %1</source>
        <translation>Ödeme %1</translation>
    </message>
    <message>
        <source>State: %1, since %2</source>
        <translation>Durum: %1, %2 anından beri</translation>
    </message>
    <message>
        <source>Amount: %1</source>
        <translation>Tutar: %1</translation>
    </message>
    <message>
        <source>Invoice: %1</source>
        <translation>Fatura: %1</translation>
    </message>
    <message>
        <source>Merchant: %1, key %2</source>
        <translation>İşyeri: %1, anahtar %2</translation>
    </message>
    <message>
        <source>Created: %1</source>
        <translation>Oluşturma: %1</translation>
    </message>
    <message>
        <source>Provider: %1, reference %2</source>
        <translation>Sağlayıcı: %1, referans %2</translation>
    </message>
    <message>
        <source>Attempts: %1</source>
        <translation>Denemeler: %1</translation>
    </message>
    <message>
        <source>Why unknown: %1</source>
        <translation>Neden belirsiz: %1</translation>
    </message>
    <message>
        <source>Why failed: %1</source>
        <translation>Neden başarısız: %1</translation>
    </message>
    <message>
        <source>Reservation: %1</source>
        <translation>Bloke: %1</translation>
    </message>
    <message>
        <source>People have shown that it was not charged</source>
        <translation>Tahsil edilmediği kişilerce kanıtlandı</translation>
    </message>
    <message>
        <source>The provider refused the request itself</source>
        <translation>Sağlayıcı isteğin kendisini geri çevirdi</translation>
    </message>
    <message>
        <source>The provider did not give it back</source>
        <translation>Sağlayıcı iadeyi yapmadı</translation>
    </message>
    <message>
        <source>The provider&apos;s answer could not be booked</source>
        <translation>Sağlayıcının yanıtı kayda geçirilemedi</translation>
    </message>
    <message>
        <source>The engine that sent it ended before an answer came</source>
        <translation>Gönderen motor yanıt gelmeden kapandı</translation>
    </message>
    <message>
        <source>The provider does not know it</source>
        <translation>Sağlayıcı bunu bilmiyor</translation>
    </message>
    <message>
        <source>Refund sent to %1, attempt %2</source>
        <translation>İade %1 sağlayıcısına gönderildi, %2. deneme</translation>
    </message>
    <message>
        <source>Refund still %1</source>
        <comment>a state</comment>
        <translation>İade hâlâ %1</translation>
    </message>
    <message>
        <source>Refund of %1: %2</source>
        <comment>money, a state</comment>
        <translation>%1 iade: %2</translation>
    </message>
    <message>
        <source>%1 told something of it by itself</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 kendiliğinden bilgi verdi</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>what happened, why nothing came of it</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Two people showed that it was not charged</source>
        <translation>İki kişi tahsil edilmediğini kanıtladı</translation>
    </message>
    <message>
        <source>Two people showed that %1 was charged</source>
        <translation>İki kişi %1 tahsil edildiğini kanıtladı</translation>
    </message>
    <message>
        <source>%1 asked for: %2</source>
        <comment>a person, an act</comment>
        <translation>%1 istedi: %2</translation>
    </message>
    <message>
        <source>%1 approved: %2</source>
        <comment>a person, an act</comment>
        <translation>%1 onayladı: %2</translation>
    </message>
    <message>
        <source>%1 rejected: %2</source>
        <comment>a person, an act</comment>
        <translation>%1 reddetti: %2</translation>
    </message>
    <message>
        <source>%1 sent back: %2</source>
        <comment>a person, an act</comment>
        <translation>%1 geri gönderdi: %2</translation>
    </message>
    <message>
        <source>%1 withdrew: %2</source>
        <comment>a person, an act</comment>
        <translation>%1 geri çekti: %2</translation>
    </message>
    <message>
        <source>%1 handed it over to %2</source>
        <comment>persons</comment>
        <translation>%1 bunu %2 kişisine devretti</translation>
    </message>
    <message>
        <source>%1 did something with it</source>
        <comment>a person</comment>
        <translation>%1 bununla bir işlem yaptı</translation>
    </message>
    <message>
        <source>the provider gave back another amount</source>
        <translation>sağlayıcı başka bir tutar iade etti</translation>
    </message>
    <message>
        <source>the provider tells of a refund the opposite of what was booked</source>
        <translation>sağlayıcı bir iade için kayıtların tersini söylüyor</translation>
    </message>
    <message>
        <source>the database has lost commits that it had confirmed</source>
        <translation>veritabanı onayladığı kayıtları kaybetti</translation>
    </message>
    <message>
        <source>Refunds</source>
        <translation>İadeler</translation>
    </message>
    <message>
        <source>People</source>
        <translation>Kişiler</translation>
    </message>
    <message>
        <source>%1 gave it back</source>
        <comment>a person</comment>
        <translation>%1 geri bıraktı</translation>
    </message>
    <message>
        <source>%1 took it</source>
        <comment>a person</comment>
        <translation>%1 üstlendi</translation>
    </message>
    <message>
        <source>%1 had the provider asked</source>
        <comment>a person</comment>
        <translation>%1 sağlayıcıya sordurdu</translation>
    </message>
    <message>
        <source>“%1” is not an amount; write it like %2.</source>
        <translation>“%1” bir tutar değil; %2 gibi yazın.</translation>
    </message>
    <message>
        <source>Unreadable answer</source>
        <translation>Okunamayan yanıt</translation>
    </message>
    <message>
        <source>Another amount</source>
        <translation>Başka tutar</translation>
    </message>
    <message>
        <source>Another operation</source>
        <translation>Başka işlem</translation>
    </message>
    <message>
        <source>Provider works on it</source>
        <translation>Sağlayıcı üzerinde çalışıyor</translation>
    </message>
    <message>
        <source>Engine ended</source>
        <translation>Motor durdu</translation>
    </message>
    <message>
        <source>Could not be booked</source>
        <translation>Deftere yazılamadı</translation>
    </message>
    <message>
        <source>The complete settlement files of %1 lack a refund of it</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 firmasının eksiksiz mutabakat dosyalarında bir iadesi yok</translation>
    </message>
    <message>
        <source>a refund of it is missing from complete settlement files</source>
        <translation>bir iadesi eksiksiz mutabakat dosyalarında yok</translation>
    </message>
    <message>
        <source>the provider kept another commission than was agreed</source>
        <translation>sağlayıcı anlaşılandan farklı komisyon kesti</translation>
    </message>
    <message>
        <source>Last retry at %1</source>
        <translation>Son deneme: %1</translation>
    </message>
    <message>
        <source>The status inquiry failed</source>
        <translation>Durum sorgusu başarısız oldu</translation>
    </message>
    <message>
        <source>It may have been sent before the database was restored</source>
        <translation>Veritabanı geri yüklenmeden önce gönderilmiş olabilir</translation>
    </message>
    <message>
        <source>Refund of %1 failed at the provider and was reversed</source>
        <translation>%1 tutarındaki iade sağlayıcıda başarısız oldu; ters kaydı yapıldı</translation>
    </message>
    <message>
        <source>Refund of %1, made at the provider, was booked</source>
        <translation>Sağlayıcıda yapılan %1 tutarındaki iade muhasebeleştirildi</translation>
    </message>
    <message>
        <source>the provider reports a refund that Tekil did not request</source>
        <translation>sağlayıcı, Tekil&apos;in talep etmediği bir iade bildiriyor</translation>
    </message>
    <message>
        <source>reported as pending, then not found</source>
        <translation>beklemede bildirildi, sonra bulunamadı</translation>
    </message>
    <message>
        <source>a posted chargeback was reversed</source>
        <translation>muhasebeleştirilmiş ters ibraz iptal edildi</translation>
    </message>
    <message>
        <source>possibly charged before a restore</source>
        <translation>geri yüklemeden önce tahsil edilmiş olabilir</translation>
    </message>
    <message>
        <source>Webhook %1 delivered, attempt %2</source>
        <translation>Webhook %1, %2. denemede iletildi</translation>
    </message>
    <message>
        <source>Webhook %1 delivered</source>
        <translation>Webhook %1 iletildi</translation>
    </message>
    <message>
        <source>Webhook %1 parked after attempt %2</source>
        <translation>Webhook %1, %2. denemeden sonra askıya alındı</translation>
    </message>
    <message>
        <source>Webhook %1 failed, attempt %2</source>
        <translation>Webhook %1 iletilemedi, %2. deneme</translation>
    </message>
    <message>
        <source>next attempt at %1</source>
        <translation>sonraki deneme: %1</translation>
    </message>
    <message>
        <source>%1 retried webhook %2</source>
        <translation>%1, %2 webhook&apos;unu yeniden denedi</translation>
    </message>
    <message>
        <source>%1 retried message %2</source>
        <translation>%1, %2 mesajını yeniden denedi</translation>
    </message>
    <message>
        <source>%1 discarded webhook %2</source>
        <translation>%1, %2 webhook&apos;unu sildi</translation>
    </message>
    <message>
        <source>%1 discarded message %2</source>
        <translation>%1, %2 mesajını sildi</translation>
    </message>
    <message>
        <source>Queued for a worker</source>
        <translation>İş kuyruğuna alındı</translation>
    </message>
    <message>
        <source>Taken from the queue by %1</source>
        <translation>%1 kuyruktan aldı</translation>
    </message>
    <message>
        <source>Webhooks</source>
        <translation>Webhook&apos;lar</translation>
    </message>
</context>
<context>
    <name>PayoutColumns</name>
    <message>
        <source>State</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Paid out</source>
        <translation>Ödenen</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Has come</source>
        <translation>Gelen</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Merchant no.</source>
        <translation>Üye işyeri no.</translation>
    </message>
    <message>
        <source>Told by</source>
        <translation>Bildiren</translation>
    </message>
</context>
<context>
    <name>PayoutWords</name>
    <message>
        <source>Expected</source>
        <comment>a payout</comment>
        <translation>Bekleniyor</translation>
    </message>
    <message>
        <source>Held</source>
        <comment>a payout whose file waits for people</comment>
        <translation>Bekletiliyor</translation>
    </message>
    <message>
        <source>Late</source>
        <comment>a payout</comment>
        <translation>Gecikti</translation>
    </message>
    <message>
        <source>Less came</source>
        <comment>a payout</comment>
        <translation>Eksik geldi</translation>
    </message>
    <message>
        <source>More came</source>
        <comment>a payout</comment>
        <translation>Fazla geldi</translation>
    </message>
    <message>
        <source>Written off</source>
        <comment>a payout</comment>
        <translation>Zarar yazıldı</translation>
    </message>
    <message>
        <source>Arrived</source>
        <comment>a payout</comment>
        <translation>Geldi</translation>
    </message>
    <message>
        <source>It should be on the bank account by %1.</source>
        <comment>a day</comment>
        <translation>%1 gününe kadar banka hesabında olmalı.</translation>
    </message>
    <message>
        <source>Its file waits for two people; until then it is not looked for.</source>
        <translation>Dosyası iki kişinin kararını bekliyor; o zamana kadar aranmaz.</translation>
    </message>
    <message>
        <source>It should have come by %1. A case is opened once the bank&apos;s statements go beyond that day.</source>
        <comment>a day</comment>
        <translation>%1 gününe kadar gelmeliydi. Bankanın ekstreleri o günü geçince bir vaka açılır.</translation>
    </message>
    <message>
        <source>%1 are missing. What comes later under the same reference joins it.</source>
        <comment>an amount</comment>
        <translation>%1 eksik. Sonradan aynı referansla gelen buna eklenir.</translation>
    </message>
    <message>
        <source>%1 came too much.</source>
        <comment>an amount</comment>
        <translation>%1 fazla geldi.</translation>
    </message>
    <message>
        <source>Two people have written it off.</source>
        <translation>İki kişi bunu zarar yazdı.</translation>
    </message>
    <message>
        <source>All of it has come.</source>
        <translation>Tamamı geldi.</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <comment>an amount, a day</comment>
        <translation>%2 günü %1</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <comment>a file&apos;s name</comment>
        <translation>%1, satır %2</translation>
    </message>
    <message>
        <source>Its reference, or its merchant number and money, stand there</source>
        <translation>Referansı ya da üye işyeri numarası ve tutarı orada yazıyor</translation>
    </message>
    <message>
        <source>The only sum of that day that fits</source>
        <translation>O günün tutan tek toplamı</translation>
    </message>
    <message>
        <source>Two people matched it</source>
        <translation>İki kişi eşleştirdi</translation>
    </message>
    <message>
        <source>What had not come was written off.</source>
        <translation>Gelmeyeni zarar yazıldı.</translation>
    </message>
</context>
<context>
    <name>PreviewColumns</name>
    <message>
        <source>Line</source>
        <translation>Satır</translation>
    </message>
    <message>
        <source>As it stands</source>
        <translation>Dosyadaki hâli</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Neden</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Ne</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
</context>
<context>
    <name>Problem</name>
    <message>
        <source>Stopped: the search took longer than 5 s.</source>
        <translation>Durduruldu: arama 5 sn&apos;den uzun sürdü.</translation>
    </message>
    <message>
        <source>Nothing was changed. Narrow the filter, or try again.</source>
        <translation>Hiçbir şey değişmedi. Süzgeci daraltın ya da yeniden deneyin.</translation>
    </message>
    <message>
        <source>Your role may not read this.</source>
        <translation>Rolünüz bunu okuyamaz.</translation>
    </message>
    <message>
        <source>Ask an admin to look at your role.</source>
        <translation>Bir yöneticiden rolünüze bakmasını isteyin.</translation>
    </message>
    <message>
        <source>The connection was lost while reading.</source>
        <translation>Okurken bağlantı kesildi.</translation>
    </message>
    <message>
        <source>Nothing was changed. It is read again when the connection is back.</source>
        <translation>Hiçbir şey değişmedi. Bağlantı gelince yeniden okunur.</translation>
    </message>
    <message>
        <source>The database could not answer.</source>
        <translation>Veritabanı yanıt veremedi.</translation>
    </message>
    <message>
        <source>Nothing was changed. It said: %1</source>
        <translation>Hiçbir şey değişmedi. Söylediği: %1</translation>
    </message>
    <message>
        <source>You stopped the search.</source>
        <translation>Aramayı durdurdunuz.</translation>
    </message>
    <message>
        <source>Narrow the filter, or try again.</source>
        <translation>Süzgeci daraltın ya da yeniden deneyin.</translation>
    </message>
</context>
<context>
    <name>ProfileColumns</name>
    <message>
        <source>Profile</source>
        <translation>Profil</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>For</source>
        <translation>Ne için</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Sürüm</translation>
    </message>
    <message>
        <source>Changed by</source>
        <translation>Değiştiren</translation>
    </message>
</context>
<context>
    <name>ProfileWords</name>
    <message>
        <source>save the profile %1</source>
        <translation>%1 profilini kaydetme</translation>
    </message>
    <message>
        <source>Shipped</source>
        <translation>Birlikte gelen</translation>
    </message>
    <message>
        <source>Usable</source>
        <translation>Kullanılabilir</translation>
    </message>
    <message>
        <source>Cannot be used</source>
        <translation>Kullanılamaz</translation>
    </message>
    <message>
        <source>Not looked at yet</source>
        <translation>Henüz bakılmadı</translation>
    </message>
</context>
<context>
    <name>ProposalColumns</name>
    <message>
        <source>State</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>In the file</source>
        <translation>Dosyada</translation>
    </message>
    <message>
        <source>May be</source>
        <translation>Olabilir</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Neden</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
</context>
<context>
    <name>ProposalWords</name>
    <message>
        <source>refuse the match with %1</source>
        <translation>%1 ile eşleşmeyi reddetme</translation>
    </message>
    <message numerus="yes">
        <source>%n payouts</source>
        <translation>
            <numerusform>%n hesaba ödeme</numerusform>
        </translation>
    </message>
    <message>
        <source>invoice %1</source>
        <translation>fatura %1</translation>
    </message>
    <message>
        <source>Their sum fits, and so does another one</source>
        <translation>Toplamları uyuyor, başka bir küme de uyuyor</translation>
    </message>
    <message>
        <source>Same amount, about the same day</source>
        <translation>Aynı tutar, yaklaşık aynı gün</translation>
    </message>
    <message>
        <source>Proposed</source>
        <translation>Önerildi</translation>
    </message>
</context>
<context>
    <name>ProviderEvidence</name>
    <message>
        <source>The provider reported it as pending (reference %1).</source>
        <translation>Sağlayıcı işlemi beklemede olarak bildirdi (referans %1).</translation>
    </message>
    <message>
        <source>The provider reported a different amount (reference %1).</source>
        <translation>Sağlayıcı farklı bir tutar bildirdi (referans %1).</translation>
    </message>
    <message>
        <source>The provider&apos;s response could not be posted (reference %1).</source>
        <translation>Sağlayıcının yanıtı muhasebeleştirilemedi (referans %1).</translation>
    </message>
    <message>
        <source>%1, line %2, lists %3 (reference %4).</source>
        <translation>%1 dosyasının %2. satırında %3 görünüyor (referans %4).</translation>
    </message>
</context>
<context>
    <name>Reasons</name>
    <message>
        <source>line %1: %2: the file says %3, its lines say %4</source>
        <translation>satır %1: %2: dosya %3 diyor, satırları %4</translation>
    </message>
    <message>
        <source>line %1: none of its records can be read; the first: %2</source>
        <translation>satır %1: kayıtlarından hiçbiri okunamıyor; ilki: %2</translation>
    </message>
    <message>
        <source>line %1: %2; nothing in the file proves the rest</source>
        <translation>satır %1: %2; dosyada kalanını kanıtlayan bir şey yok</translation>
    </message>
    <message>
        <source>it has no line and no total: nothing says that this is right</source>
        <translation>ne satırı ne toplamı var: doğru olduğunu gösteren bir şey yok</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is no number of this file: %2</source>
        <translation>&quot;%1&quot; bu dosyanın sayılarından değil: %2</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is no amount of %2: %3</source>
        <translation>&quot;%1&quot; bir %2 tutarı değil: %3</translation>
    </message>
    <message>
        <source>it is empty</source>
        <translation>boş</translation>
    </message>
    <message>
        <source>it is too long</source>
        <translation>çok uzun</translation>
    </message>
    <message>
        <source>it has two signs</source>
        <translation>iki işareti var</translation>
    </message>
    <message>
        <source>it begins with a zero</source>
        <translation>sıfırla başlıyor</translation>
    </message>
    <message>
        <source>its digits are not grouped as they should be</source>
        <translation>rakamları olması gerektiği gibi gruplanmamış</translation>
    </message>
    <message>
        <source>no digit stands after the decimal mark</source>
        <translation>ondalık işaretinden sonra rakam yok</translation>
    </message>
    <message>
        <source>it has other characters than this file&apos;s numbers have</source>
        <translation>bu dosyanın sayılarında olmayan karakterleri var</translation>
    </message>
    <message>
        <source>more decimals than the currency has</source>
        <translation>para biriminin ondalığından çok hanesi var</translation>
    </message>
    <message>
        <source>beyond what an amount can hold</source>
        <translation>bir tutara sığmayacak kadar büyük</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is below zero, and this profile&apos;s amounts have no sign</source>
        <translation>&quot;%1&quot; sıfırın altında, bu profilin tutarlarında ise işaret olmaz</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is below zero in a column of debits or credits</source>
        <translation>&quot;%1&quot; borç ya da alacak sütununda sıfırın altında</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is neither debit nor credit in this profile</source>
        <translation>&quot;%1&quot; bu profilde ne borç ne alacak</translation>
    </message>
    <message>
        <source>a debit and a credit stand in one line</source>
        <translation>bir satırda hem borç hem alacak var</translation>
    </message>
    <message>
        <source>the type &quot;%1&quot; is not known to the profile</source>
        <translation>profil &quot;%1&quot; türünü tanımıyor</translation>
    </message>
    <message>
        <source>its status is &quot;%1&quot;, which the profile does not know</source>
        <translation>durumu &quot;%1&quot;, profil bunu tanımıyor</translation>
    </message>
    <message>
        <source>it has no amount</source>
        <translation>tutarı yok</translation>
    </message>
    <message>
        <source>no currency is said</source>
        <translation>para birimi yazmıyor</translation>
    </message>
    <message>
        <source>not an ISO 4217 currency code in upper case</source>
        <translation>büyük harfli bir ISO 4217 para birimi kodu değil</translation>
    </message>
    <message>
        <source>gross %1 less fee %2 is not net %3</source>
        <translation>brüt %1 eksi komisyon %2, net %3 etmiyor</translation>
    </message>
    <message>
        <source>an instalment beyond their number</source>
        <translation>taksit sayısını aşan bir taksit</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is no number of instalments</source>
        <translation>&quot;%1&quot; bir taksit sayısı değil</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is no date of this file</source>
        <translation>&quot;%1&quot; bu dosyanın tarihlerinden değil</translation>
    </message>
    <message>
        <source>&quot;%1&quot;: the calendar has no such day</source>
        <translation>&quot;%1&quot;: takvimde böyle bir gün yok</translation>
    </message>
    <message>
        <source>&quot;%1&quot;: the day has no such time</source>
        <translation>&quot;%1&quot;: günde böyle bir saat yok</translation>
    </message>
    <message>
        <source>the time zone &quot;%1&quot; is not known to the profile</source>
        <translation>profil &quot;%1&quot; saat dilimini tanımıyor</translation>
    </message>
    <message>
        <source>it has %1 cells where the header has %2</source>
        <translation>%1 hücresi var, başlığın ise %2</translation>
    </message>
    <message>
        <source>a reference is longer than 512 characters</source>
        <translation>bir referans 512 karakterden uzun</translation>
    </message>
    <message>
        <source>a quotation mark stands inside a cell that is not quoted</source>
        <translation>tırnaksız bir hücrenin içinde tırnak işareti var</translation>
    </message>
    <message>
        <source>a quotation mark is not closed before the end of the file</source>
        <translation>bir tırnak işareti dosyanın sonuna kadar kapanmıyor</translation>
    </message>
    <message>
        <source>a line after the end of the file</source>
        <translation>dosyanın sonundan sonra bir satır</translation>
    </message>
    <message>
        <source>a line outside of the period that the file covers</source>
        <translation>dosyanın kapsadığı sürenin dışında bir satır</translation>
    </message>
    <message>
        <source>no profile knows such a file: neither camt, MT940, MT942 nor BAI2, nor a known header</source>
        <translation>hiçbir profil böyle bir dosya tanımıyor: ne camt, MT940, MT942, BAI2 ne de bilinen bir başlık</translation>
    </message>
    <message>
        <source>more than one profile fits its header: name one</source>
        <translation>başlığına birden çok profil uyuyor: birini seçin</translation>
    </message>
    <message>
        <source>the file is empty</source>
        <translation>dosya boş</translation>
    </message>
    <message>
        <source>the file has no end: it was cut, or is a part of one</source>
        <translation>dosyanın sonu yok: kesilmiş ya da bir dosyanın parçası</translation>
    </message>
    <message>
        <source>the document is cut: it has no end</source>
        <translation>belge kesilmiş: sonu yok</translation>
    </message>
    <message>
        <source>it has a DTD, which is never read</source>
        <translation>DTD içeriyor; bu asla okunmaz</translation>
    </message>
    <message>
        <source>it is a spreadsheet (xlsx): save it as CSV, or ask its source for a text format</source>
        <translation>bu bir elektronik tablo (xlsx): CSV olarak kaydedin ya da kaynağından metin biçimini isteyin</translation>
    </message>
    <message>
        <source>it is an old spreadsheet (xls): save it as CSV, or ask its source for a text format</source>
        <translation>bu eski bir elektronik tablo (xls): CSV olarak kaydedin ya da kaynağından metin biçimini isteyin</translation>
    </message>
    <message>
        <source>the zip archive has %1 files: bring one at a time</source>
        <translation>zip arşivinde %1 dosya var: birer birer getirin</translation>
    </message>
    <message>
        <source>the zip archive has a password</source>
        <translation>zip arşivi parolalı</translation>
    </message>
    <message>
        <source>it was changed while it was read; import it once it is whole</source>
        <translation>okunurken değişti; tamamlanınca içe aktarın</translation>
    </message>
    <message>
        <source>whose file this is cannot be told from it; name the provider, one of: %1</source>
        <translation>kimin dosyası olduğu içinden anlaşılmıyor; sağlayıcıyı seçin: %1</translation>
    </message>
    <message>
        <source>its lines are payments of another provider than %1</source>
        <translation>satırları %1 dışında bir sağlayıcının ödemeleri</translation>
    </message>
    <message>
        <source>none of its %1 charges is a payment of %2; is it another provider&apos;s file?</source>
        <translation>%1 tahsilatından hiçbiri %2 ödemesi değil; başka bir sağlayıcının dosyası mı?</translation>
    </message>
    <message>
        <source>%1 tells the same and waits for two people; have that one decided first</source>
        <translation>%1 aynısını söylüyor ve iki kişinin kararını bekliyor; önce onun hakkında karar verilsin</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation>satır %1: %2</translation>
    </message>
    <message>
        <source>%1 (%2 rows cannot be read)</source>
        <translation>%1 (%2 satır okunamıyor)</translation>
    </message>
    <message>
        <source>%1; import the original file, or map the columns and choose the format</source>
        <translation>%1; özgün dosyayı içe aktarın ya da sütunları eşleyip biçimi seçin</translation>
    </message>
    <message>
        <source>column &quot;%1&quot; is not in the profile and may carry the %2 (value &quot;%3&quot;); map it or ignore it</source>
        <translation>&quot;%1&quot; sütunu profilde yok ve %2 bilgisi içeriyor olabilir (değer: &quot;%3&quot;); sütunu eşleyin ya da yok sayın</translation>
    </message>
    <message>
        <source>preamble value &quot;%1&quot; may carry the %2; map it or ignore it</source>
        <translation>başlığın üstündeki &quot;%1&quot; değeri %2 bilgisi içeriyor olabilir; eşleyin ya da yok sayın</translation>
    </message>
    <message>
        <source>column &quot;%1&quot;: %2</source>
        <translation>&quot;%1&quot; sütunu: %2</translation>
    </message>
    <message>
        <source>a total cannot be read: %1</source>
        <translation>bir toplam okunamıyor: %1</translation>
    </message>
    <message>
        <source>none of the sheets %1 can be read; %2</source>
        <translation>%1 sayfalarının hiçbiri okunamıyor; %2</translation>
    </message>
    <message>
        <source>no profile recognizes this file. If it is a table, map its columns in the console</source>
        <translation>bu dosyayı tanıyan bir profil yok. Dosya bir tabloysa sütunlarını eşleyin</translation>
    </message>
    <message>
        <source>no profile recognizes this file; the closest is %1, which also needs %2. If it is a table, map its columns in the console</source>
        <translation>bu dosyayı tanıyan bir profil yok; en yakını olan %1 için %2 sütunu da gerekli. Dosya bir tabloysa sütunlarını eşleyin</translation>
    </message>
    <message>
        <source>more than one profile fits its header (%1): name one</source>
        <translation>başlığa birden çok profil uyuyor (%1): birini seçin</translation>
    </message>
    <message>
        <source>no header of the profile %1 was found; missing columns: %2</source>
        <translation>%1 profilinin başlık satırı bulunamadı; eksik sütunlar: %2</translation>
    </message>
    <message>
        <source>no column identifies the charges; export the file again with one of the columns %1</source>
        <translation>tahsilatları tanımlayan bir sütun yok; dosyayı şu sütunlardan biriyle yeniden dışa aktarın: %1</translation>
    </message>
    <message>
        <source>the file has no rows to import and no total</source>
        <translation>dosyada içe aktarılacak satır ya da toplam yok</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid amount: %2</source>
        <translation>&quot;%1&quot; geçerli bir tutar değil: %2</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an amount in %2: %3</source>
        <translation>&quot;%1&quot; geçerli bir %2 tutarı değil: %3</translation>
    </message>
    <message>
        <source>it does not begin with a digit</source>
        <translation>rakamla başlamıyor</translation>
    </message>
    <message>
        <source>its digits are not in groups of three</source>
        <translation>rakamları üçerli gruplanmamış</translation>
    </message>
    <message>
        <source>it has an unexpected character or separator</source>
        <translation>beklenmeyen bir karakter ya da ayırıcı içeriyor</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid date in the format %2</source>
        <translation>&quot;%1&quot;, %2 biçiminde geçerli bir tarih değil</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid date</source>
        <translation>&quot;%1&quot; geçerli bir tarih değil</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a known currency</source>
        <translation>&quot;%1&quot; bilinen bir para birimi değil</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not the currency in the header of the amount column</source>
        <translation>&quot;%1&quot;, tutar sütununun başlığındaki para birimi değil</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is in %2, but the row&apos;s currency is %3</source>
        <translation>&quot;%1&quot; %2 cinsinden, ancak satırın para birimi %3</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a number of instalments</source>
        <translation>&quot;%1&quot; geçerli bir taksit sayısı değil</translation>
    </message>
    <message>
        <source>there is no instalment %1 of %2</source>
        <translation>%2 taksitli işlemde %1. taksit olamaz</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is a credit in a row that also has a debit</source>
        <translation>&quot;%1&quot; alacak tutarı, borç tutarı da olan bir satırda</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is negative, but the row is a %2</source>
        <translation>&quot;%1&quot; negatif, ancak satırın türü %2</translation>
    </message>
    <message>
        <source>the date &quot;%1&quot; is ambiguous: it could be %2 (day first) or %3 (month first)</source>
        <translation>&quot;%1&quot; tarihi belirsiz: %2 (önce gün) ya da %3 (önce ay) olabilir</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is ambiguous: %2</source>
        <translation>&quot;%1&quot; belirsiz: %2</translation>
    </message>
    <message>
        <source>a credit cannot be negative</source>
        <translation>alacak tutarı negatif olamaz</translation>
    </message>
    <message>
        <source>some debits have a minus and others do not</source>
        <translation>borç tutarlarının bazısı eksi işaretli, bazısı değil</translation>
    </message>
    <message>
        <source>its day and month are not in the order of the dates above it</source>
        <translation>gün ve ay sırası önceki tarihlerden farklı</translation>
    </message>
    <message>
        <source>it could be %1 or %2, and no other amount shows the decimal separator</source>
        <translation>%1 ya da %2 olabilir; ondalık ayırıcıyı gösteren başka bir tutar yok</translation>
    </message>
    <message>
        <source>it seems to have a comma as its decimal separator, where a point is expected</source>
        <translation>ondalık ayırıcı nokta olmalı, ancak virgül kullanılmış</translation>
    </message>
    <message>
        <source>it seems to have a point as its decimal separator, where a comma is expected</source>
        <translation>ondalık ayırıcı virgül olmalı, ancak nokta kullanılmış</translation>
    </message>
    <message>
        <source>the amount is missing</source>
        <translation>tutar eksik</translation>
    </message>
    <message>
        <source>the currency is missing</source>
        <translation>para birimi eksik</translation>
    </message>
    <message>
        <source>the date is missing</source>
        <translation>tarih eksik</translation>
    </message>
    <message>
        <source>the status &quot;%1&quot; is not in the profile</source>
        <translation>&quot;%1&quot; durumu profilde yok</translation>
    </message>
    <message>
        <source>the type &quot;%1&quot; is not in the profile</source>
        <translation>&quot;%1&quot; işlem türü profilde yok</translation>
    </message>
    <message>
        <source>the type &quot;%1&quot; contradicts &quot;%2&quot;</source>
        <translation>&quot;%1&quot; işlem türü &quot;%2&quot; ile çelişiyor</translation>
    </message>
    <message>
        <source>the time zone &quot;%1&quot; is not in the profile</source>
        <translation>&quot;%1&quot; saat dilimi profilde yok</translation>
    </message>
    <message>
        <source>the record type &quot;%1&quot; is not in the profile</source>
        <translation>&quot;%1&quot; kayıt türü profilde yok</translation>
    </message>
    <message>
        <source>the reference &quot;%1&quot; was damaged by a spreadsheet; import the original file</source>
        <translation>&quot;%1&quot; referansı tablo programında bozulmuş; özgün dosyayı içe aktarın</translation>
    </message>
    <message>
        <source>the reference is longer than 512 characters</source>
        <translation>referans 512 karakterden uzun</translation>
    </message>
    <message>
        <source>the row has %1 cells, but the header has %2</source>
        <translation>satırda %1, başlıkta %2 hücre var</translation>
    </message>
    <message>
        <source>a data row stands before the header</source>
        <translation>başlıktan önce bir veri satırı var</translation>
    </message>
    <message>
        <source>text stands after a closing quotation mark</source>
        <translation>kapanan tırnaktan sonra metin var</translation>
    </message>
    <message>
        <source>the sheet is empty</source>
        <translation>sayfa boş</translation>
    </message>
    <message>
        <source>the sheet &quot;%1&quot; is not part of this import</source>
        <translation>&quot;%1&quot; sayfası bu içe aktarmaya dahil değil</translation>
    </message>
    <message>
        <source>several sheets can be imported: %1; choose one at a time (--sheet NAME)</source>
        <translation>birden çok sayfa içe aktarılabilir: %1; her seferinde birini seçin</translation>
    </message>
    <message>
        <source>the workbook is protected by a password; save a copy without one</source>
        <translation>çalışma kitabı parola korumalı; parolasız bir kopyasını kaydedin</translation>
    </message>
    <message>
        <source>it is an Excel 97-2003 workbook (.xls); save it as .xlsx or CSV</source>
        <translation>dosya Excel 97-2003 (.xls) biçiminde; .xlsx ya da CSV olarak kaydedin</translation>
    </message>
    <message>
        <source>it is an OpenDocument file (.ods); save it as .xlsx or CSV</source>
        <translation>dosya OpenDocument (.ods) biçiminde; .xlsx ya da CSV olarak kaydedin</translation>
    </message>
    <message>
        <source>the file is not a table; only CSV files and workbooks have columns to map</source>
        <translation>dosya bir tablo değil; yalnızca CSV dosyalarının ve çalışma kitaplarının sütunları eşlenebilir</translation>
    </message>
    <message>
        <source>the table has more than %1 columns</source>
        <translation>tabloda en çok %1 sütun olabilir</translation>
    </message>
    <message>
        <source>the only balance in the file</source>
        <translation>dosyadaki tek bakiye</translation>
    </message>
    <message>
        <source>a balance outside the amount columns</source>
        <translation>tutar sütunlarının dışındaki bir bakiye</translation>
    </message>
    <message>
        <source>the rows after the last balance</source>
        <translation>son bakiyeden sonraki satırlar</translation>
    </message>
    <message>
        <source>the %1 rows from here on, which no total covers</source>
        <translation>hiçbir toplamın kapsamadığı %1 satırları</translation>
    </message>
    <message>
        <source>&quot;%1&quot; in the total row, column &quot;%2&quot;</source>
        <translation>toplam satırının &quot;%2&quot; sütunundaki &quot;%1&quot;</translation>
    </message>
    <message>
        <source>running balance</source>
        <translation>yürüyen bakiye</translation>
    </message>
    <message>
        <source>status</source>
        <translation>durum</translation>
    </message>
    <message>
        <source>direction</source>
        <translation>borç/alacak</translation>
    </message>
    <message>
        <source>type</source>
        <translation>işlem türü</translation>
    </message>
    <message>
        <source>currency</source>
        <translation>para birimi</translation>
    </message>
</context>
<context>
    <name>RecordModel</name>
    <message>
        <source>being read</source>
        <translation>okunuyor</translation>
    </message>
    <message>
        <source>could not be read</source>
        <translation>okunamadı</translation>
    </message>
</context>
<context>
    <name>RequestColumns</name>
    <message>
        <source>Request</source>
        <translation>Talep</translation>
    </message>
</context>
<context>
    <name>ReservationColumns</name>
    <message>
        <source>State</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Yaş</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>Ödeme</translation>
    </message>
    <message>
        <source>Freed by</source>
        <translation>Neyle kalkar</translation>
    </message>
</context>
<context>
    <name>Roles</name>
    <message>
        <source>Support</source>
        <translation>Destek</translation>
    </message>
    <message>
        <source>Operations</source>
        <translation>Operasyon</translation>
    </message>
    <message>
        <source>Finance</source>
        <translation>Finans</translation>
    </message>
    <message>
        <source>Auditor</source>
        <translation>Denetçi</translation>
    </message>
    <message>
        <source>Admin</source>
        <translation>Yönetici</translation>
    </message>
    <message>
        <source>looks up, sees masked data</source>
        <translation>bakar, maskeli veri görür</translation>
    </message>
    <message>
        <source>works unknown payments, requests</source>
        <translation>belirsiz ödemeleri yürütür, ister</translation>
    </message>
    <message>
        <source>decides what others request</source>
        <translation>başkalarının istediğine karar verir</translation>
    </message>
    <message>
        <source>reads all, verifies the books</source>
        <translation>hepsini okur, defteri doğrular</translation>
    </message>
    <message>
        <source>sets up, decides nothing</source>
        <translation>kurar, hiçbir şeye karar vermez</translation>
    </message>
</context>
<context>
    <name>Standing</name>
    <message>
        <source>Trying now.</source>
        <translation>Şimdi deneniyor.</translation>
    </message>
    <message>
        <source>Trying again: try %1, in %2 s.</source>
        <translation>Yeniden denenecek: %1. deneme, %2 sn sonra.</translation>
    </message>
    <message>
        <source>Connection lost at %1. You see data as of %2, now %3 old.</source>
        <translation>Bağlantı %1 saatinde koptu. Gördükleriniz %2 saatinden, %3 eski.</translation>
    </message>
    <message>
        <source>Nothing is decided here; reading goes on when it is back. </source>
        <translation>Burada hiçbir şeye karar verilmez; bağlantı gelince okuma sürer. </translation>
    </message>
    <message>
        <source>The password is not right any more.</source>
        <translation>Parola artık doğru değil.</translation>
    </message>
    <message>
        <source>This login is no operator here any more.</source>
        <translation>Bu oturum artık burada operatör değil.</translation>
    </message>
    <message>
        <source>This login was disabled.</source>
        <translation>Bu oturum devre dışı bırakıldı.</translation>
    </message>
    <message>
        <source>This is no Tekil database any more.</source>
        <translation>Bu artık bir Tekil veritabanı değil.</translation>
    </message>
    <message>
        <source>The server does not let you in any more.</source>
        <translation>Sunucu artık girmenize izin vermiyor.</translation>
    </message>
    <message>
        <source>The engine of this console does not run.</source>
        <translation>Bu konsolun motoru çalışmıyor.</translation>
    </message>
    <message>
        <source>Payments and books stay as they are; mend the cause, then start it again.</source>
        <translation>Ödemeler ve defterler olduğu gibi kalır; nedeni giderin, sonra yeniden başlatın.</translation>
    </message>
    <message>
        <source>The engine of this console drains.</source>
        <translation>Bu konsolun motoru kapanıyor, yeni ödeme almıyor.</translation>
    </message>
    <message numerus="yes">
        <source>It takes no new payments; %n are still on their way.</source>
        <translation>
            <numerusform>Yeni ödeme almıyor; %n ödeme hâlâ yolda.</numerusform>
        </translation>
    </message>
    <message>
        <source>The engine of this console starts.</source>
        <translation>Bu konsolun motoru başlıyor.</translation>
    </message>
    <message>
        <source>Merchants are served as soon as it runs.</source>
        <translation>Çalışır çalışmaz işyerlerine hizmet verilir.</translation>
    </message>
    <message>
        <source>You see data as of %1; nothing can be done with it.</source>
        <translation>Gördükleriniz %1 saatinden; bunlarla bir şey yapılamaz.</translation>
    </message>
    <message>
        <source>This console and the database do not fit any more: it speaks version %1, this console %2.</source>
        <translation>Bu konsol ile veritabanı artık uyuşmuyor: o sürüm %1 konuşuyor, bu konsol %2.</translation>
    </message>
    <message>
        <source>Update the older one.</source>
        <translation>Eski olanı güncelleyin.</translation>
    </message>
    <message>
        <source>Sign in again, or ask an admin.</source>
        <translation>Yeniden oturum açın ya da bir yöneticiye sorun.</translation>
    </message>
    <message>
        <source>No engine runs: nothing is being processed.</source>
        <translation>Çalışan motor yok: hiçbir şey işlenmiyor.</translation>
    </message>
    <message>
        <source>No engine runs: nothing is being processed since %1, %2 ago.</source>
        <translation>Çalışan motor yok: %1 saatinden beri (%2 önce) hiçbir şey işlenmiyor.</translation>
    </message>
    <message>
        <source>Reservations stay as they are. Start an engine: it goes on where the last one ended.</source>
        <translation>Blokeler olduğu gibi kalır. Bir motor başlatın: sonuncunun bıraktığı yerden sürdürür.</translation>
    </message>
    <message>
        <source>Every engine drains: no new payment is taken.</source>
        <translation>Bütün motorlar kapanıyor: yeni ödeme alınmıyor.</translation>
    </message>
    <message>
        <source>What is on its way is ended or handed over.</source>
        <translation>Yolda olanlar sonuçlandırılır ya da devredilir.</translation>
    </message>
    <message>
        <source>Recovering more than %1 payments after an unclean end.</source>
        <translation>Düzensiz bir kapanıştan sonra %1 ödemeden fazlası toparlanıyor.</translation>
    </message>
    <message numerus="yes">
        <source>Recovering %n payments after an unclean end.</source>
        <translation>
            <numerusform>Düzensiz bir kapanıştan sonra %n ödeme toparlanıyor.</numerusform>
        </translation>
    </message>
    <message>
        <source>Each is asked for or sent on once its lease has ended; none is charged twice.</source>
        <translation>Üstlenme süresi dolunca her biri sorulur ya da sürdürülür; hiçbiri iki kez tahsil edilmez.</translation>
    </message>
</context>
<context>
    <name>UnknownColumns</name>
    <message>
        <source>Age</source>
        <translation>Yaş</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Anahtar</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Why unknown</source>
        <translation>Neden belirsiz</translation>
    </message>
    <message>
        <source>Asked</source>
        <translation>Soruldu</translation>
    </message>
    <message>
        <source>Asks again</source>
        <translation>Yeniden sorar</translation>
    </message>
    <message>
        <source>With</source>
        <translation>Kimde</translation>
    </message>
    <message>
        <source>Last asked</source>
        <translation>Son soru</translation>
    </message>
</context>
<context>
    <name>UnknownWork</name>
    <message numerus="yes">
        <source>%n taken.</source>
        <translation>
            <numerusform>%n ödeme üstlenildi.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n given back.</source>
        <translation>
            <numerusform>%n ödeme geri bırakıldı.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n handed over.</source>
        <translation>
            <numerusform>%n ödeme devredildi.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The note stands at %n payments.</source>
        <translation>
            <numerusform>Not %n ödemede duruyor.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n are asked about next.</source>
        <translation>
            <numerusform>%n ödeme sıradaki sorguda.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 not: %2</source>
        <comment>how many, why</comment>
        <translation>%1 tanesi değil: %2</translation>
    </message>
    <message>
        <source>take %1</source>
        <comment>payments</comment>
        <translation>%1 için üstlenme</translation>
    </message>
    <message>
        <source>give back %1</source>
        <comment>payments</comment>
        <translation>%1 için geri bırakma</translation>
    </message>
    <message>
        <source>hand %1 over to %2</source>
        <comment>payments, a person</comment>
        <translation>%1 için %2 kişisine devir</translation>
    </message>
    <message>
        <source>note on %1</source>
        <comment>payments</comment>
        <translation>%1 için not</translation>
    </message>
    <message>
        <source>have the provider asked about %1</source>
        <comment>payments</comment>
        <translation>%1 için sağlayıcıya sorma</translation>
    </message>
    <message>
        <source>Nothing was done.</source>
        <translation>Hiçbir şey yapılmadı.</translation>
    </message>
    <message numerus="yes">
        <source>%n queued since %1: no engine runs that asks providers.</source>
        <translation>
            <numerusform>%n ödeme %1 saatinden beri sırada: sağlayıcılara soran bir motor çalışmıyor.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::ActBand</name>
    <message>
        <source>Send it again</source>
        <translation>Yeniden gönder</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Kapat</translation>
    </message>
</context>
<context>
    <name>tekil::ui::AlarmLine</name>
    <message>
        <source>%1: %2</source>
        <comment>how urgent, the alarm</comment>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>tekil::ui::AlarmStrip</name>
    <message>
        <source>Not connected: nothing can be answered.</source>
        <translation>Bağlı değil: hiçbirine yanıt verilemez.</translation>
    </message>
    <message>
        <source>Alarms</source>
        <translation>Alarmlar</translation>
    </message>
    <message>
        <source>being read</source>
        <translation>okunuyor</translation>
    </message>
    <message>
        <source>none</source>
        <translation>yok</translation>
    </message>
    <message>
        <source>nothing new</source>
        <translation>yeni yok</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <translation>Gördüm</translation>
    </message>
    <message>
        <source>Shelve…</source>
        <translation>Ertele…</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <comment>alarms</comment>
        <translation>
            <numerusform>%n tane daha</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n answered</source>
        <comment>alarms</comment>
        <translation>
            <numerusform>%n yanıtlanmış</numerusform>
        </translation>
    </message>
    <message>
        <source>All</source>
        <comment>alarms</comment>
        <translation>Tümü</translation>
    </message>
    <message>
        <source>All alarms</source>
        <translation>Bütün alarmlar</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Göster</translation>
    </message>
    <message>
        <source>%1, as of %2</source>
        <comment>no alarms, a time</comment>
        <translation>%1, %2 itibarıyla</translation>
    </message>
</context>
<context>
    <name>tekil::ui::AmountSums</name>
    <message>
        <source>more %1 than can be summed</source>
        <translation>toplanabilenden çok %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ChangeTable</name>
    <message>
        <source>What changes</source>
        <translation>Ne değişir</translation>
    </message>
</context>
<context>
    <name>tekil::ui::CountTabs</name>
    <message numerus="yes">
        <source>%1, %n</source>
        <comment>a tab&apos;s word and how many</comment>
        <translation>
            <numerusform>%1, %n</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::DemoMenu</name>
    <message>
        <source>Demo</source>
        <translation>Demo</translation>
    </message>
    <message>
        <source>Retry storm</source>
        <translation>Yeniden deneme fırtınası</translation>
    </message>
    <message>
        <source>Provider outage</source>
        <translation>Sağlayıcı kesintisi</translation>
    </message>
    <message>
        <source>Payday burst</source>
        <translation>Maaş günü yoğunluğu</translation>
    </message>
    <message>
        <source>This console is not running the demo&apos;s engine</source>
        <translation>Demo motoru bu konsolda çalışmıyor</translation>
    </message>
    <message>
        <source>Relay stopped</source>
        <translation>Aktarıcı durdu</translation>
    </message>
    <message>
        <source>Scenarios last %1 seconds; the relay stops for %2</source>
        <translation>Senaryolar %1 saniye sürer; aktarıcı %2 saniye durur</translation>
    </message>
</context>
<context>
    <name>tekil::ui::Desk</name>
    <message>
        <source>Stop the engine</source>
        <translation>Motoru durdur</translation>
    </message>
    <message>
        <source>Stop the engine?</source>
        <translation>Motor durdurulsun mu?</translation>
    </message>
    <message numerus="yes">
        <source>%n payments are on their way.</source>
        <translation>
            <numerusform>%n ödeme yolda.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n requests came in the last minute.</source>
        <translation>
            <numerusform>Son dakikada %n istek geldi.</numerusform>
        </translation>
    </message>
    <message>
        <source>What is on its way is ended or handed over first; merchants get no answer until an engine runs again.</source>
        <translation>Yolda olanlar önce bitirilir ya da devredilir; bir motor yeniden çalışana kadar işyerleri yanıt alamaz.</translation>
    </message>
    <message>
        <source>Keep it running</source>
        <translation>Çalışmaya devam etsin</translation>
    </message>
    <message>
        <source>Ending</source>
        <translation>Kapanıyor</translation>
    </message>
    <message>
        <source>Payments on their way are ended or handed over, then the workspace is closed.</source>
        <translation>Yoldaki ödemeler bitiriliyor ya da devrediliyor, sonra çalışma alanı kapatılıyor.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::DeskPage</name>
    <message>
        <source>Columns</source>
        <translation>Sütunlar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::EntriesBlock</name>
    <message>
        <source>Entries</source>
        <translation>Kayıtlar</translation>
    </message>
    <message>
        <source>debit</source>
        <translation>borç</translation>
    </message>
    <message>
        <source>credit</source>
        <translation>alacak</translation>
    </message>
    <message>
        <source>Sum</source>
        <translation>Toplam</translation>
    </message>
</context>
<context>
    <name>tekil::ui::EnvironmentTag</name>
    <message>
        <source>Environment: %1</source>
        <translation>Ortam: %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::FactsList</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>tekil::ui::FilterBar</name>
    <message>
        <source>Filter</source>
        <translation>Süzgeç</translation>
    </message>
</context>
<context>
    <name>tekil::ui::FindBox</name>
    <message>
        <source>Find</source>
        <translation>Bul</translation>
    </message>
    <message>
        <source>Find payment, key, invoice, customer, amount, account</source>
        <translation>Ödeme, anahtar, fatura, müşteri, tutar, hesap bul</translation>
    </message>
    <message>
        <source>Nothing is known under “%1”.</source>
        <translation>“%1” altında bilinen bir şey yok.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::FindResults</name>
    <message numerus="yes">
        <source>%n found</source>
        <translation>
            <numerusform>%n bulundu</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::FlowDiagram</name>
    <message>
        <source>Flow of payments</source>
        <translation>Ödeme akışı</translation>
    </message>
    <message>
        <source>%1 came</source>
        <comment>rate of payments</comment>
        <translation>%1 geldi</translation>
    </message>
    <message>
        <source>%1 to %2: %3</source>
        <translation>%1 → %2: %3</translation>
    </message>
    <message>
        <source>accepted</source>
        <comment>payments that came, below their arrow</comment>
        <translation>kabul edilen</translation>
    </message>
</context>
<context>
    <name>tekil::ui::FormDialog</name>
    <message>
        <source>Cancel</source>
        <translation>Vazgeç</translation>
    </message>
</context>
<context>
    <name>tekil::ui::HelpWindow</name>
    <message>
        <source>Help</source>
        <translation>Yardım</translation>
    </message>
</context>
<context>
    <name>tekil::ui::InspectorHeader</name>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>Open in a window</source>
        <translation>Pencerede aç</translation>
    </message>
    <message>
        <source>%1 %2, %3</source>
        <translation>%1 %2, %3</translation>
    </message>
    <message>
        <source>Copy the id</source>
        <translation>Kimliği kopyala</translation>
    </message>
    <message>
        <source>Copy a summary</source>
        <translation>Özet kopyala</translation>
    </message>
    <message>
        <source>A request waits for it.</source>
        <translation>Bunun için bir talep bekliyor.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ListPage</name>
    <message>
        <source>What was done last is on its way.</source>
        <translation>Son yapılan iş hâlâ yolda.</translation>
    </message>
    <message>
        <source>Not connected: nothing can be done now.</source>
        <translation>Bağlantı yok: şimdi bir şey yapılamaz.</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>%1 itibarıyla</translation>
    </message>
    <message>
        <source>%1 selected: %2</source>
        <translation>%1 seçili: %2</translation>
    </message>
    <message>
        <source>searching</source>
        <translation>aranıyor</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ListSource</name>
    <message>
        <source>The filter cannot be read.</source>
        <translation>Süzgeç okunamadı.</translation>
    </message>
    <message>
        <source>Write it again, or clear it.</source>
        <translation>Yeniden yazın ya da temizleyin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::LiveState</name>
    <message>
        <source>Connection: %1</source>
        <translation>Bağlantı: %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::MainWindow</name>
    <message>
        <source>workspace on this computer</source>
        <translation>bu bilgisayardaki çalışma alanı</translation>
    </message>
    <message>
        <source>Sign in as another person…</source>
        <translation>Başka biri olarak oturum aç…</translation>
    </message>
    <message>
        <source>Sign out</source>
        <translation>Oturumu kapat</translation>
    </message>
    <message>
        <source>Dark colours</source>
        <translation>Koyu renkler</translation>
    </message>
    <message>
        <source>Light colours</source>
        <translation>Açık renkler</translation>
    </message>
    <message>
        <source>Times of this computer</source>
        <translation>Bu bilgisayarın saati</translation>
    </message>
    <message>
        <source>Times in UTC</source>
        <translation>UTC saati</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Yardım</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>Duraklatıldı</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>Bağlı</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Bağlı değil</translation>
    </message>
    <message>
        <source>%1 · data %2 old</source>
        <comment>connected or not, how old</comment>
        <translation>%1 · veri %2 önceki</translation>
    </message>
    <message>
        <source>Engine %1</source>
        <translation>Motor %1</translation>
    </message>
    <message>
        <source>Lock</source>
        <translation>Kilitle</translation>
    </message>
    <message>
        <source>Lock when left alone</source>
        <translation>Başından kalkınca kilitle</translation>
    </message>
    <message>
        <source>Never</source>
        <comment>lock</comment>
        <translation>Hiçbir zaman</translation>
    </message>
    <message numerus="yes">
        <source>After %n minutes</source>
        <comment>lock</comment>
        <translation>
            <numerusform>%n dakika sonra</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, locked</source>
        <comment>who is signed in</comment>
        <translation>%1, kilitli</translation>
    </message>
    <message>
        <source>Not encrypted</source>
        <translation>Şifrelenmemiş</translation>
    </message>
    <message>
        <source>A socket of this computer</source>
        <translation>Bu bilgisayarın bir soketi</translation>
    </message>
    <message>
        <source>What goes to and from the database can be read on its way: ask for sslmode=verify-full</source>
        <translation>Veritabanına gidip gelen yolda okunabilir: sslmode=verify-full isteyin</translation>
    </message>
    <message>
        <source>Searching for %1</source>
        <comment>how long</comment>
        <translation>%1 süredir aranıyor</translation>
    </message>
</context>
<context>
    <name>tekil::ui::NewsBand</name>
    <message>
        <source>Show</source>
        <translation>Göster</translation>
    </message>
    <message numerus="yes">
        <source>Dismiss, %n more</source>
        <translation>
            <numerusform>Kapat, %n tane daha</numerusform>
        </translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Kapat</translation>
    </message>
</context>
<context>
    <name>tekil::ui::PersonButton</name>
    <message>
        <source>Signed in as %1, %2</source>
        <translation>%1, %2 olarak oturum açık</translation>
    </message>
</context>
<context>
    <name>tekil::ui::PolledPage</name>
    <message>
        <source>as of %1</source>
        <translation>%1 itibarıyla</translation>
    </message>
</context>
<context>
    <name>tekil::ui::PostingTable</name>
    <message>
        <source>Entries that will be written</source>
        <translation>Yazılacak kayıtlar</translation>
    </message>
    <message>
        <source>credit %1</source>
        <translation>alacak %1</translation>
    </message>
    <message>
        <source>debit %1</source>
        <translation>borç %1</translation>
    </message>
    <message>
        <source>sum %1 %2, debit %3, credit %4</source>
        <translation>toplam %1 %2, borç %3, alacak %4</translation>
    </message>
    <message>
        <source>debit equals credit</source>
        <translation>borç alacağa eşit</translation>
    </message>
    <message>
        <source>debit and credit differ</source>
        <translation>borç ve alacak farklı</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
    <message>
        <source>Debit</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>Credit</source>
        <translation>Alacak</translation>
    </message>
    <message>
        <source>Sum</source>
        <translation>Toplam</translation>
    </message>
</context>
<context>
    <name>tekil::ui::Rail</name>
    <message numerus="yes">
        <source>%1, %n waiting</source>
        <translation>
            <numerusform>%1, bekleyen %n</numerusform>
        </translation>
    </message>
    <message>
        <source>Pages</source>
        <translation>Sayfalar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::RecordHead</name>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
</context>
<context>
    <name>tekil::ui::RecordModel</name>
    <message>
        <source>a request is waiting</source>
        <translation>bir istek bekliyor</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>column and its value, for a screen reader</comment>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>tekil::ui::RecordTable</name>
    <message>
        <source>Try again</source>
        <translation>Yeniden dene</translation>
    </message>
    <message>
        <source>%1 (no room)</source>
        <comment>a column&apos;s name</comment>
        <translation>%1 (yer yok)</translation>
    </message>
    <message>
        <source>Reset columns</source>
        <translation>Sütunları sıfırla</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>Okunuyor…</translation>
    </message>
    <message numerus="yes">
        <source>%n new, show</source>
        <comment>rows that arrived above</comment>
        <translation>
            <numerusform>%n yeni, göster</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::Session</name>
    <message>
        <source>no answer for 8 s</source>
        <translation>8 sn&apos;dir yanıt yok</translation>
    </message>
</context>
<context>
    <name>tekil::ui::Shape</name>
    <message>
        <source>Processing</source>
        <translation>İşleniyor</translation>
    </message>
    <message>
        <source>Completed</source>
        <translation>Tamamlandı</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Başarısız</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Belirsiz</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Aktif</translation>
    </message>
    <message>
        <source>Finalized</source>
        <translation>Kesinleşti</translation>
    </message>
    <message>
        <source>Released</source>
        <translation>Serbest bırakıldı</translation>
    </message>
    <message>
        <source>Alarm 1</source>
        <translation>Alarm 1</translation>
    </message>
    <message>
        <source>Alarm 1, acknowledged</source>
        <translation>Alarm 1, görüldü</translation>
    </message>
    <message>
        <source>Alarm 2</source>
        <translation>Alarm 2</translation>
    </message>
    <message>
        <source>Alarm 3</source>
        <translation>Alarm 3</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Uyarı</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Bekliyor</translation>
    </message>
    <message>
        <source>Not current</source>
        <translation>Güncel değil</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ShelveDialog</name>
    <message>
        <source>Shelve the alarm</source>
        <translation>Alarmı ertele</translation>
    </message>
    <message>
        <source>%1. It is silent for everybody, and comes back by itself.</source>
        <translation>%1. Herkes için susar ve kendiliğinden geri gelir.</translation>
    </message>
    <message numerus="yes">
        <source>%n minutes</source>
        <translation>
            <numerusform>%n dakika</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hours</source>
        <translation>
            <numerusform>%n saat</numerusform>
        </translation>
    </message>
    <message>
        <source>For how long</source>
        <translation>Ne kadar süre</translation>
    </message>
    <message>
        <source>Why, for whoever looks at it next</source>
        <translation>Neden, bir sonraki bakan için</translation>
    </message>
    <message>
        <source>Shelve it</source>
        <translation>Ertele</translation>
    </message>
    <message>
        <source>Write why it may be silent.</source>
        <translation>Neden susabileceğini yazın.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::SignInPage</name>
    <message>
        <source>Sign in as a demo person</source>
        <translation>Deneme kişisi olarak oturum aç</translation>
    </message>
    <message>
        <source>Only in a demo workspace. Another person gets a window of their own.</source>
        <translation>Yalnız deneme çalışma alanında. Başka biri kendi penceresini alır.</translation>
    </message>
    <message>
        <source>A workspace on this computer</source>
        <translation>Bu bilgisayarda bir çalışma alanı</translation>
    </message>
    <message>
        <source>A database of your organisation</source>
        <translation>Kurumunuzun bir veritabanı</translation>
    </message>
    <message>
        <source>Its database and its engine run here, as long as a window is open.</source>
        <translation>Veritabanı ve motoru, bir pencere açık olduğu sürece burada çalışır.</translation>
    </message>
    <message>
        <source>Your login and its role are kept by PostgreSQL; this window keeps no password.</source>
        <translation>Kullanıcınızı ve rolünü PostgreSQL tutar; bu pencere parola saklamaz.</translation>
    </message>
    <message>
        <source>People are added by the owner of the workspace with tekild admin operator add.</source>
        <translation>Kişileri çalışma alanının sahibi tekild admin operator add ile ekler.</translation>
    </message>
    <message>
        <source>Whoever owns this computer&apos;s account can do everything in this workspace: rules for two people hold here against mistakes, on a server against people.</source>
        <translation>Bu bilgisayarın hesabına sahip olan bu çalışma alanında her şeyi yapabilir: iki kişilik kurallar burada hatalara, sunucuda kişilere karşı geçerlidir.</translation>
    </message>
    <message>
        <source>Who signs in?</source>
        <translation>Kim oturum açıyor?</translation>
    </message>
    <message>
        <source>Write your login.</source>
        <translation>Kullanıcı adınızı yazın.</translation>
    </message>
    <message>
        <source>The workspace is not ready yet.</source>
        <translation>Çalışma alanı henüz hazır değil.</translation>
    </message>
    <message>
        <source>Wait until the line below says so.</source>
        <translation>Alttaki satır hazır diyene kadar bekleyin.</translation>
    </message>
    <message>
        <source>Signing in…</source>
        <translation>Oturum açılıyor…</translation>
    </message>
    <message>
        <source>The database does not answer.</source>
        <translation>Veritabanı yanıt vermiyor.</translation>
    </message>
    <message>
        <source>Try now</source>
        <translation>Şimdi dene</translation>
    </message>
    <message>
        <source>This console and the database do not fit.</source>
        <translation>Bu konsol ile veritabanı uyuşmuyor.</translation>
    </message>
    <message>
        <source>The database speaks version %1, this console %2. Update the older one.</source>
        <translation>Veritabanı %1, bu konsol %2 sürümünü konuşuyor. Eski olanı güncelleyin.</translation>
    </message>
    <message>
        <source>Login or password is wrong.</source>
        <translation>Kullanıcı adı ya da parola yanlış.</translation>
    </message>
    <message>
        <source>This login is no operator here.</source>
        <translation>Bu kullanıcı burada operatör değil.</translation>
    </message>
    <message>
        <source>An admin can make it one.</source>
        <translation>Bir yönetici operatör yapabilir.</translation>
    </message>
    <message>
        <source>This login is disabled.</source>
        <translation>Bu kullanıcı kapatılmış.</translation>
    </message>
    <message>
        <source>An admin can enable it.</source>
        <translation>Bir yönetici açabilir.</translation>
    </message>
    <message>
        <source>This is no Tekil database.</source>
        <translation>Bu bir Tekil veritabanı değil.</translation>
    </message>
    <message>
        <source>Look at the database&apos;s name, or migrate it with tekild migrate.</source>
        <translation>Veritabanının adına bakın ya da tekild migrate ile kurun.</translation>
    </message>
    <message>
        <source>The connection cannot be read.</source>
        <translation>Bağlantı okunamıyor.</translation>
    </message>
    <message>
        <source>The server refused this sign-in.</source>
        <translation>Sunucu bu oturumu geri çevirdi.</translation>
    </message>
    <message>
        <source>No engine runs here</source>
        <translation>Burada motor çalışmıyor</translation>
    </message>
    <message>
        <source>No engine runs here · %1</source>
        <translation>Burada motor çalışmıyor · %1</translation>
    </message>
    <message>
        <source>The workspace is being made</source>
        <translation>Çalışma alanı kuruluyor</translation>
    </message>
    <message>
        <source>The workspace starts</source>
        <translation>Çalışma alanı başlıyor</translation>
    </message>
    <message>
        <source>The database is brought up to date</source>
        <translation>Veritabanı güncelleniyor</translation>
    </message>
    <message>
        <source>Engine running</source>
        <translation>Motor çalışıyor</translation>
    </message>
    <message>
        <source>Joined: the engine runs in another program</source>
        <translation>Katılındı: motor başka bir programda çalışıyor</translation>
    </message>
    <message>
        <source>Engine drains</source>
        <translation>Motor kapanıyor, yeni ödeme almıyor</translation>
    </message>
    <message>
        <source>Engine stopped</source>
        <translation>Motor durdu</translation>
    </message>
    <message>
        <source>Engine does not run: %1</source>
        <translation>Motor çalışmıyor: %1</translation>
    </message>
    <message>
        <source>schema %1</source>
        <translation>şema %1</translation>
    </message>
    <message>
        <source>goes on after an unclean end: %1 under way, %2 unknown</source>
        <translation>düzensiz kapanıştan sonra sürdürüyor: %1 yolda, %2 bilinmiyor</translation>
    </message>
    <message>
        <source>One payment, one effect.</source>
        <translation>Tek ödeme, tek etki.</translation>
    </message>
    <message>
        <source>Workspace</source>
        <translation>Çalışma alanı</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Veritabanı</translation>
    </message>
    <message>
        <source>demo workspace on this computer</source>
        <translation>bu bilgisayardaki deneme çalışma alanı</translation>
    </message>
    <message>
        <source>workspace on this computer</source>
        <translation>bu bilgisayardaki çalışma alanı</translation>
    </message>
    <message>
        <source>another database</source>
        <translation>başka bir veritabanı</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>Kullanıcı adı</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Parola</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Bağlantı</translation>
    </message>
    <message>
        <source>host=… dbname=… or service=…</source>
        <translation>host=… dbname=… ya da service=…</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Oturum aç</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Geri</translation>
    </message>
    <message>
        <source>Connect to another database…</source>
        <translation>Başka bir veritabanına bağlan…</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Yeniden dene</translation>
    </message>
    <message>
        <source>It is tried again by itself, try %1.</source>
        <translation>Kendiliğinden yeniden deneniyor, deneme %1.</translation>
    </message>
    <message>
        <source>Write the password again.</source>
        <translation>Parolayı yeniden yazın.</translation>
    </message>
    <message>
        <source>Another program is at work in the workspace</source>
        <translation>Çalışma alanında başka bir program iş görüyor</translation>
    </message>
    <message>
        <source>Locked. %1 is signed in.</source>
        <translation>Kilitli. %1 oturumu açık.</translation>
    </message>
    <message>
        <source>What was open is still open.</source>
        <translation>Açık olanlar hâlâ açık.</translation>
    </message>
    <message>
        <source>Unlock</source>
        <translation>Kilidi aç</translation>
    </message>
    <message>
        <source>Sign out</source>
        <translation>Oturumu kapat</translation>
    </message>
    <message>
        <source>%1 (test)</source>
        <translation>%1 (test)</translation>
    </message>
    <message>
        <source>Another one…</source>
        <translation>Başka biri…</translation>
    </message>
    <message>
        <source>Known connections</source>
        <translation>Bilinen bağlantılar</translation>
    </message>
    <message>
        <source>Forget</source>
        <translation>Unut</translation>
    </message>
    <message>
        <source>A test system</source>
        <translation>Bir test sistemi</translation>
    </message>
    <message>
        <source>empty: as your password file (~/.pgpass) says</source>
        <translation>boş: parola dosyanızda (~/.pgpass) yazan</translation>
    </message>
    <message>
        <source>%1 has locked this window.</source>
        <translation>Bu pencereyi %1 kilitledi.</translation>
    </message>
    <message>
        <source>Write the password.</source>
        <translation>Parolayı yazın.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::StandingBand</name>
    <message>
        <source>Try now</source>
        <translation>Şimdi dene</translation>
    </message>
    <message>
        <source>Sign in again</source>
        <translation>Yeniden oturum aç</translation>
    </message>
    <message>
        <source>Start it again</source>
        <translation>Yeniden başlat</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Ayrıntılar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::StateDiagram</name>
    <message>
        <source>State diagram</source>
        <translation>Durum çizgesi</translation>
    </message>
    <message>
        <source>%1, the current state since %2</source>
        <translation>%1, %2 anından beri geçerli durum</translation>
    </message>
    <message>
        <source>%1, passed at %2</source>
        <translation>%1, %2 anında geçildi</translation>
    </message>
    <message>
        <source>%1, still possible, %2</source>
        <translation>%1, hâlâ olabilir, %2</translation>
    </message>
</context>
<context>
    <name>tekil::ui::StatusLine</name>
    <message>
        <source>Cancel</source>
        <translation>İptal</translation>
    </message>
</context>
<context>
    <name>tekil::ui::TabbedPage</name>
    <message>
        <source>Parts of the page</source>
        <translation>Sayfanın bölümleri</translation>
    </message>
</context>
<context>
    <name>tekil::ui::Timeline</name>
    <message>
        <source>Timeline</source>
        <translation>Zaman çizelgesi</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Tümü</translation>
    </message>
    <message numerus="yes">
        <source>%1 idle, %n events folded</source>
        <comment>how long, how many</comment>
        <translation>
            <numerusform>%1 boş, %n olay katlandı</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::TopBar</name>
    <message>
        <source>Paused</source>
        <translation>Duraklatıldı</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>Canlı</translation>
    </message>
    <message>
        <source>Polling</source>
        <translation>Yoklama</translation>
    </message>
    <message>
        <source>Connecting</source>
        <translation>Bağlanıyor</translation>
    </message>
    <message>
        <source>Reconnecting</source>
        <translation>Yeniden bağlanıyor</translation>
    </message>
    <message>
        <source>Wrong version</source>
        <translation>Yanlış sürüm</translation>
    </message>
    <message>
        <source>Signed out</source>
        <translation>Oturum kapalı</translation>
    </message>
    <message>
        <source>Go on</source>
        <translation>Sürdür</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Duraklat</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ViewsButton</name>
    <message>
        <source>Views</source>
        <translation>Görünümler</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Kaldır</translation>
    </message>
    <message>
        <source>name for what is shown now, then Enter</source>
        <translation>şimdi gösterilen için bir ad, sonra Enter</translation>
    </message>
    <message>
        <source>Save as a view</source>
        <translation>Görünüm olarak kaydet</translation>
    </message>
    <message>
        <source>Saved views</source>
        <translation>Kayıtlı görünümler</translation>
    </message>
    <message>
        <source>Saved views, %1</source>
        <translation>Kayıtlı görünümler, %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::ApprovalsPage</name>
    <message>
        <source>Approvals</source>
        <translation>Onaylar</translation>
    </message>
    <message>
        <source>No request is chosen.</source>
        <translation>Seçili talep yok.</translation>
    </message>
    <message>
        <source>Requests are made from the record of a payment.</source>
        <translation>Talepler bir ödemenin kaydından yapılır.</translation>
    </message>
    <message>
        <source>Nothing else waits.</source>
        <translation>Başka bekleyen yok.</translation>
    </message>
    <message>
        <source>No request waits.</source>
        <translation>Bekleyen talep yok.</translation>
    </message>
    <message>
        <source>Nothing else waits for you.</source>
        <translation>Sizi bekleyen başka bir şey yok.</translation>
    </message>
    <message>
        <source>Nothing waits for you.</source>
        <translation>Sizi bekleyen bir şey yok.</translation>
    </message>
    <message>
        <source>Requests are decided by finance.</source>
        <translation>Taleplere finans karar verir.</translation>
    </message>
    <message>
        <source>You have no open request.</source>
        <translation>Açık talebiniz yok.</translation>
    </message>
    <message>
        <source>Another person decides your requests.</source>
        <translation>Taleplerinize başka biri karar verir.</translation>
    </message>
    <message>
        <source>Ask for a reversal from the record of a payment.</source>
        <translation>Ters kaydı bir ödemenin kaydından talep edin.</translation>
    </message>
    <message numerus="yes">
        <source>The last %n, newest first.</source>
        <translation>
            <numerusform>Son %n talep, en yenisi üstte.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was decided yet.</source>
        <translation>Henüz karar verilmedi.</translation>
    </message>
    <message>
        <source>Nothing of this has moved any money.</source>
        <translation>Bunların hiçbiri para hareket ettirmedi.</translation>
    </message>
    <message>
        <source>No request has expired.</source>
        <translation>Süresi dolan talep yok.</translation>
    </message>
    <message numerus="yes">
        <source>%n for you</source>
        <translation>
            <numerusform>%n karar bekliyor</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n wait</source>
        <translation>
            <numerusform>%n bekliyor</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of yours</source>
        <translation>
            <numerusform>%n talebiniz açık</numerusform>
        </translation>
    </message>
    <message>
        <source>For you</source>
        <translation>Bekleyen</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Bekleyen</translation>
    </message>
    <message>
        <source>Yours</source>
        <translation>Sizin</translation>
    </message>
    <message>
        <source>Decided</source>
        <translation>Karar verilen</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>Süresi dolan</translation>
    </message>
    <message>
        <source>Which requests</source>
        <translation>Hangi talepler</translation>
    </message>
    <message>
        <source>request</source>
        <translation>talep</translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::ReasonDialog</name>
    <message>
        <source>Reject the request</source>
        <translation>Talebi reddet</translation>
    </message>
    <message>
        <source>Send the request back</source>
        <translation>Talebi geri gönder</translation>
    </message>
    <message>
        <source>%1, asked for by %2. Nothing moves.</source>
        <translation>%1, talep eden %2. Para hareketi olmaz.</translation>
    </message>
    <message>
        <source>Why is it rejected?</source>
        <translation>Neden reddediliyor?</translation>
    </message>
    <message>
        <source>What must be changed?</source>
        <translation>Ne değişmeli?</translation>
    </message>
    <message>
        <source>Reject %1</source>
        <translation>Reddet: %1</translation>
    </message>
    <message>
        <source>Send it back to %1</source>
        <translation>%1 kişisine geri gönder</translation>
    </message>
    <message>
        <source>Write some words for the person who asked.</source>
        <translation>Talep eden kişi için birkaç söz yazın.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::RequestDetail</name>
    <message>
        <source>Open</source>
        <translation>Aç</translation>
    </message>
    <message>
        <source>Open %1</source>
        <translation>%1 dosyasını aç</translation>
    </message>
    <message>
        <source>The request could not be read.</source>
        <translation>Talep okunamadı.</translation>
    </message>
    <message>
        <source>There is no such request.</source>
        <translation>Böyle bir talep yok.</translation>
    </message>
    <message>
        <source>Waits for you</source>
        <translation>Sizi bekliyor</translation>
    </message>
    <message>
        <source>What this is about has changed since the request.</source>
        <translation>Bunun konusu talepten sonra değişti.</translation>
    </message>
    <message>
        <source>It would not do what was asked for any more. Reject it or send it back.</source>
        <translation>Artık talep edileni yapmazdı. Reddedin ya da geri gönderin.</translation>
    </message>
    <message>
        <source>No entries are written</source>
        <translation>Kayıt yazılmaz</translation>
    </message>
    <message>
        <source>Entries that will be written</source>
        <translation>Yazılacak kayıtlar</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Gerekçe</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Kanıt</translation>
    </message>
    <message>
        <source>None was attached.</source>
        <translation>Eklenmemiş.</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Geçmiş</translation>
    </message>
    <message>
        <source>engine</source>
        <translation>motor</translation>
    </message>
    <message>
        <source>Not connected: what is shown may be old, and nothing can be decided.</source>
        <translation>Bağlı değil: gösterilen eski olabilir ve karar verilemez.</translation>
    </message>
    <message>
        <source>You made this request; another person must decide.</source>
        <translation>Bu talebi siz yaptınız; başka biri karar vermeli.</translation>
    </message>
    <message>
        <source>You have approved it; another decider must follow.</source>
        <translation>Siz onayladınız; bir karar veren daha gerekir.</translation>
    </message>
    <message>
        <source>It is above what your role may decide.</source>
        <translation>Rolünüzün karar verebileceğinin üzerinde.</translation>
    </message>
    <message>
        <source>Approve %1</source>
        <comment>what is approved, with amount and object</comment>
        <translation>Onayla: %1</translation>
    </message>
    <message>
        <source>You decide as %1. A refund cannot be taken back; a reversal cannot be reversed.</source>
        <translation>%1 olarak karar veriyorsunuz. İade geri alınamaz; ters kayıt ters çevrilemez.</translation>
    </message>
    <message>
        <source>You decide as %1. It cannot be taken back.</source>
        <translation>%1 olarak karar veriyorsunuz. Geri alınamaz.</translation>
    </message>
    <message>
        <source>Unchanged since the request, version %1</source>
        <translation>Talepten beri değişmedi, sürüm %1</translation>
    </message>
    <message>
        <source>effect %1</source>
        <comment>a hash</comment>
        <translation>etki %1</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Hiçbir şey değiştirilmedi.</translation>
    </message>
    <message>
        <source>What changes</source>
        <translation>Ne değişir</translation>
    </message>
    <message>
        <source>Open the payment</source>
        <translation>Ödemeyi aç</translation>
    </message>
    <message>
        <source>Send back…</source>
        <translation>Geri gönder…</translation>
    </message>
    <message>
        <source>Reject…</source>
        <translation>Reddet…</translation>
    </message>
    <message>
        <source>Withdraw the request</source>
        <translation>Talebi geri çek</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>Talep</translation>
    </message>
    <message>
        <source>Same payment</source>
        <translation>Aynı ödeme</translation>
    </message>
    <message>
        <source>No other request.</source>
        <translation>Başka talep yok.</translation>
    </message>
    <message>
        <source>Entries that were written</source>
        <translation>Yazılan kayıtlar</translation>
    </message>
    <message>
        <source>Entries that were asked for, and not written</source>
        <translation>Talep edilen, yazılmayan kayıtlar</translation>
    </message>
    <message>
        <source>What has changed</source>
        <translation>Ne değişti</translation>
    </message>
    <message>
        <source>What was asked for, and has not changed</source>
        <translation>Talep edilen, değişmeyen</translation>
    </message>
    <message>
        <source>The chosen request is still being read.</source>
        <translation>Seçilen istek henüz okunuyor.</translation>
    </message>
    <message>
        <source>Open the file</source>
        <translation>Dosyayı aç</translation>
    </message>
    <message>
        <source>Open the case</source>
        <translation>Vakayı aç</translation>
    </message>
    <message>
        <source>Entries are written as each payment ends</source>
        <translation>Kayıtlar, her ödeme bitince yazılır</translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::RequestDialog</name>
    <message>
        <source>Invoice %1 of %2, %3. Left to give back: %4.</source>
        <translation>%2 işyerinin %1 faturası, %3. İade edilebilecek kalan: %4.</translation>
    </message>
    <message>
        <source>Invoice %1 of %2, %3 at %4.</source>
        <translation>%2 işyerinin %1 faturası, %4 üzerinden %3.</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Gerekçe</translation>
    </message>
    <message>
        <source>Explain for the person who decides</source>
        <translation>Karar verecek kişi için açıklayın</translation>
    </message>
    <message>
        <source>Amount to give back</source>
        <translation>İade edilecek tutar</translation>
    </message>
    <message>
        <source>Amount that was charged</source>
        <translation>Tahsil edilen tutar</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Kanıt</translation>
    </message>
    <message>
        <source>What it says, and where it can be looked up</source>
        <translation>Ne dediği ve nereden bakılabileceği</translation>
    </message>
    <message>
        <source>Attach file…</source>
        <translation>Dosya ekle…</translation>
    </message>
    <message>
        <source>What will happen</source>
        <translation>Ne olacak</translation>
    </message>
    <message>
        <source>Choose a reason</source>
        <translation>Bir gerekçe seçin</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Yok</translation>
    </message>
    <message>
        <source>Choose what it is</source>
        <translation>Ne olduğunu seçin</translation>
    </message>
    <message>
        <source>Write it like %1.</source>
        <translation>%1 gibi yazın.</translation>
    </message>
    <message>
        <source>Only %1 is left to give back.</source>
        <translation>İade edilebilecek yalnızca %1 kaldı.</translation>
    </message>
    <message>
        <source>“%1” is not an amount; write it like %2.</source>
        <translation>“%1” bir tutar değil; %2 gibi yazın.</translation>
    </message>
    <message>
        <source>“%1” is not written as here; write it like %2.</source>
        <translation>“%1” buradaki yazıma uymuyor; %2 gibi yazın.</translation>
    </message>
    <message>
        <source>“%1” is not written as here; write %2 if that is what you mean.</source>
        <translation>“%1” buradaki yazıma uymuyor; kastınız buysa %2 yazın.</translation>
    </message>
    <message numerus="yes">
        <source>%1 has %n decimals.</source>
        <translation>
            <numerusform>%1 için ondalık basamak sayısı %n.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 has %n decimals; write %2 if that is what you mean.</source>
        <translation>
            <numerusform>%1 için ondalık basamak sayısı %n; kastınız buysa %2 yazın.</numerusform>
        </translation>
    </message>
    <message>
        <source>It must be more than nothing.</source>
        <translation>Sıfırdan fazla olmalı.</translation>
    </message>
    <message>
        <source>It is more than any payment can be.</source>
        <translation>Bir ödemenin olabileceğinden fazla.</translation>
    </message>
    <message>
        <source>What it would do could not be read.</source>
        <translation>Ne yapacağı okunamadı.</translation>
    </message>
    <message>
        <source>It is shown here as soon as the form can be read.</source>
        <translation>Form okunabilince burada gösterilir.</translation>
    </message>
    <message>
        <source>Nothing moves now: another person decides. You cannot approve your own request.</source>
        <translation>Şimdi para hareketi olmaz: başka biri karar verir. Kendi talebinizi onaylayamazsınız.</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Gönderiliyor…</translation>
    </message>
    <message>
        <source>Send it again</source>
        <translation>Yeniden gönder</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Vazgeç</translation>
    </message>
    <message>
        <source>attach %1</source>
        <translation>%1 dosyasını ekleme</translation>
    </message>
    <message>
        <source>Attach evidence</source>
        <translation>Kanıt ekle</translation>
    </message>
    <message>
        <source>Evidence (*.pdf *.png *.csv)</source>
        <translation>Kanıt (*.pdf *.png *.csv)</translation>
    </message>
    <message>
        <source>on its way…</source>
        <translation>yolda…</translation>
    </message>
    <message>
        <source>Take %1 off</source>
        <translation>%1 dosyasını çıkar</translation>
    </message>
    <message>
        <source>Choose a reason.</source>
        <translation>Bir gerekçe seçin.</translation>
    </message>
    <message>
        <source>Write some words for the person who decides.</source>
        <translation>Karar verecek kişi için birkaç söz yazın.</translation>
    </message>
    <message>
        <source>Choose what it is.</source>
        <translation>Ne olduğunu seçin.</translation>
    </message>
    <message>
        <source>Say what proves it, or attach a file.</source>
        <translation>Neyin kanıtladığını yazın ya da dosya ekleyin.</translation>
    </message>
    <message>
        <source>Attach the file.</source>
        <translation>Dosyayı ekleyin.</translation>
    </message>
    <message>
        <source>invoice %1</source>
        <translation>fatura %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::charts::RangeBox</name>
    <message>
        <source>Last 5 minutes</source>
        <translation>Son 5 dakika</translation>
    </message>
    <message>
        <source>Last 15 minutes</source>
        <translation>Son 15 dakika</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Son 1 saat</translation>
    </message>
    <message>
        <source>Last 6 hours</source>
        <translation>Son 6 saat</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Son 24 saat</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Son 7 gün</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>Son 30 gün</translation>
    </message>
    <message>
        <source>Last 90 days</source>
        <translation>Son 90 gün</translation>
    </message>
    <message>
        <source>Last year</source>
        <translation>Son 1 yıl</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>Zaman aralığı</translation>
    </message>
</context>
<context>
    <name>tekil::ui::engine::EnginesPage</name>
    <message>
        <source>Instances in the last 24 hours</source>
        <translation>Son 24 saatte çalışan motorlar</translation>
    </message>
    <message>
        <source>Circuit breakers</source>
        <translation>Devre kesiciler</translation>
    </message>
    <message>
        <source>Lock waits and long transactions</source>
        <translation>Kilit beklemeleri ve uzun süren işlemler</translation>
    </message>
    <message>
        <source>Tables and indexes</source>
        <translation>Tablolar ve indeksler</translation>
    </message>
    <message>
        <source>No engine is collecting metrics.</source>
        <translation>Metrik toplayan motor yok.</translation>
    </message>
    <message>
        <source>No engine has run in the last 24 hours.</source>
        <translation>Son 24 saatte hiçbir motor çalışmadı.</translation>
    </message>
    <message>
        <source>No running engine has called a provider.</source>
        <translation>Çalışan motorlar henüz sağlayıcıya istek göndermedi.</translation>
    </message>
    <message>
        <source>No lock waits or long transactions.</source>
        <translation>Kilit bekleyen veya uzun süren işlem yok.</translation>
    </message>
    <message>
        <source>Engines</source>
        <translation>Motorlar</translation>
    </message>
    <message>
        <source>and their database</source>
        <translation>ve veritabanı</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ledger::AccountDetail</name>
    <message>
        <source>No account is chosen.</source>
        <translation>Seçili hesap yok.</translation>
    </message>
    <message>
        <source>Choose one in the list, or find one with Ctrl+K.</source>
        <translation>Listeden seçin ya da Ctrl+K ile bulun.</translation>
    </message>
    <message>
        <source>Ledger</source>
        <translation>Defter</translation>
    </message>
    <message>
        <source>Reservations</source>
        <translation>Blokeler</translation>
    </message>
    <message>
        <source>Account %1 is being read</source>
        <translation>%1 hesabı okunuyor</translation>
    </message>
    <message>
        <source>There is no account %1.</source>
        <translation>%1 diye bir hesap yok.</translation>
    </message>
    <message>
        <source>Choose one in the list.</source>
        <translation>Listeden seçin.</translation>
    </message>
    <message>
        <source>newest first</source>
        <translation>en yeni önce</translation>
    </message>
    <message>
        <source>oldest first</source>
        <translation>en eski önce</translation>
    </message>
    <message>
        <source>more than %1 entries</source>
        <translation>%1&apos;den çok kayıt</translation>
    </message>
    <message>
        <source>before %1, %2</source>
        <translation>%1 öncesi, %2</translation>
    </message>
    <message>
        <source>before %1: posted %2</source>
        <translation>%1 öncesi: kayıtlı %2</translation>
    </message>
    <message>
        <source>Nothing was ever posted here.</source>
        <translation>Buraya hiç kayıt yazılmadı.</translation>
    </message>
    <message>
        <source>The balance is zero.</source>
        <translation>Bakiye sıfır.</translation>
    </message>
    <message>
        <source>Nothing was posted before %1.</source>
        <translation>%1 öncesinde kayıt yok.</translation>
    </message>
    <message>
        <source>The balance was zero then.</source>
        <translation>Bakiye o zaman sıfırdı.</translation>
    </message>
    <message>
        <source>Show all entries</source>
        <translation>Tüm kayıtları göster</translation>
    </message>
    <message>
        <source>posted by %1</source>
        <translation>yazan %1</translation>
    </message>
    <message>
        <source>Open account %1</source>
        <translation>%1 hesabını aç</translation>
    </message>
    <message>
        <source>Ledger %1 entries</source>
        <translation>Defter %1 kayıt</translation>
    </message>
    <message>
        <source>Ledger %1 entries and more</source>
        <translation>Defter %1 kayıt ve fazlası</translation>
    </message>
    <message>
        <source>Ledger %1 of %2 entries</source>
        <translation>Defter %1 / %2 kayıt</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
    <message>
        <source>as of 2026-03-04 14:00</source>
        <translation>04.03.2026 14:00 itibarıyla</translation>
    </message>
    <message>
        <source>As of</source>
        <translation>İtibarıyla</translation>
    </message>
    <message>
        <source>A day, or a day and a time: 2026-03-04 14:00, today, yesterday</source>
        <translation>Bir gün ya da gün ve saat: 04.03.2026 14:00, bugün, dün</translation>
    </message>
    <message>
        <source>Open payment</source>
        <translation>Ödemeyi aç</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ledger::AccountSource</name>
    <message>
        <source>closed · %1</source>
        <comment>an account&apos;s owner</comment>
        <translation>kapalı · %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ledger::AccountsPage</name>
    <message>
        <source>Accounts</source>
        <translation>Hesaplar</translation>
    </message>
    <message>
        <source>as of %1</source>
        <comment>a time, or now</comment>
        <translation>%1 itibarıyla</translation>
    </message>
    <message>
        <source>now</source>
        <translation>şimdi</translation>
    </message>
    <message>
        <source>There are no accounts yet.</source>
        <translation>Henüz hesap yok.</translation>
    </message>
    <message>
        <source>One is opened with tekild admin account open.</source>
        <translation>tekild admin account open ile açılır.</translation>
    </message>
    <message>
        <source>No account matches %1.</source>
        <translation>%1 ile eşleşen hesap yok.</translation>
    </message>
    <message>
        <source>Clear the filter with Esc to see all.</source>
        <translation>Hepsini görmek için süzgeci Esc ile temizleyin.</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Süzgeci temizle</translation>
    </message>
    <message>
        <source>more than %1</source>
        <translation>%1&apos;den çok</translation>
    </message>
    <message>
        <source>%1 of %2%3 accounts</source>
        <translation>%1 / %2%3 hesap</translation>
    </message>
    <message>
        <source>%1 accounts and more</source>
        <translation>%1 hesap ve fazlası</translation>
    </message>
    <message>
        <source>Account %1</source>
        <translation>Hesap %1</translation>
    </message>
    <message>
        <source>account</source>
        <translation>hesap</translation>
    </message>
    <message>
        <source>Number, owner, currency</source>
        <translation>Numara, sahibi, para birimi</translation>
    </message>
    <message>
        <source>account: owner: kind: currency: state:</source>
        <translation>account: owner: kind: currency: state:</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ledger::BalanceBlock</name>
    <message>
        <source>Posted</source>
        <translation>Kayıtlı</translation>
    </message>
    <message>
        <source>Reserved</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>Available</source>
        <translation>Kullanılabilir</translation>
    </message>
    <message>
        <source>no share to show</source>
        <translation>gösterilecek pay yok</translation>
    </message>
    <message>
        <source>available %1</source>
        <translation>kullanılabilir %1</translation>
    </message>
    <message>
        <source>reserved %1</source>
        <translation>bloke %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ledger::EntrySource</name>
    <message numerus="yes">
        <source>%n accounts</source>
        <translation>
            <numerusform>%n hesap</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::DiscardDialog</name>
    <message>
        <source>Reason</source>
        <translation>Gerekçe</translation>
    </message>
    <message>
        <source>Discard parked messages</source>
        <translation>Askıdaki mesajları sil</translation>
    </message>
    <message>
        <source>Selected: %1</source>
        <translation>Seçili: %1</translation>
    </message>
    <message>
        <source>A discarded message is never delivered and cannot be restored. Later messages of its payment are then sent. No money moves.</source>
        <translation>Silinen mesaj hiçbir zaman iletilmez ve geri getirilemez. Ardından aynı ödemenin sonraki mesajları gönderilir. Para hareketi olmaz.</translation>
    </message>
    <message>
        <source>Discard %1</source>
        <comment>a number of messages</comment>
        <translation>%1 mesajı sil</translation>
    </message>
    <message>
        <source>Enter a reason of at most %1 characters.</source>
        <translation>En çok %1 karakterlik bir gerekçe girin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::MessageDetail</name>
    <message>
        <source>The endpoint did not accept this webhook. Later webhooks of this payment wait until you retry or discard it.</source>
        <translation>İşyerinin sunucusu bu webhook&apos;u kabul etmedi. Siz yeniden deneyene veya silene kadar bu ödemenin sonraki webhook&apos;ları bekler.</translation>
    </message>
    <message>
        <source>The worker rejected this message. It stays here until you retry or discard it.</source>
        <translation>İşleyici bu mesajı reddetti. Siz yeniden deneyene veya silene kadar burada kalır.</translation>
    </message>
    <message>
        <source>The relay could not send this message. Later messages of this payment wait until you retry or discard it.</source>
        <translation>Aktarıcı bu mesajı gönderemedi. Siz yeniden deneyene veya silene kadar bu ödemenin sonraki mesajları bekler.</translation>
    </message>
    <message>
        <source>An earlier message of this payment must be delivered or discarded first.</source>
        <translation>Önce bu ödemenin daha eski bir mesajı iletilmeli veya silinmeli.</translation>
    </message>
    <message>
        <source>This webhook is waiting for the merchant&apos;s endpoint to accept it.</source>
        <translation>Bu webhook, işyerinin sunucusu tarafından kabul edilmeyi bekliyor.</translation>
    </message>
    <message>
        <source>This message is waiting for a worker.</source>
        <translation>Bu mesaj bir işleyici bekliyor.</translation>
    </message>
    <message>
        <source>This message is waiting for the relay to hand it to the broker.</source>
        <translation>Bu mesaj, aktarıcının onu mesaj kuyruğuna iletmesini bekliyor.</translation>
    </message>
    <message>
        <source>No longer listed</source>
        <translation>Artık listede değil</translation>
    </message>
    <message>
        <source>Unrecognized message</source>
        <translation>Tanınmayan mesaj</translation>
    </message>
    <message>
        <source>This message has been delivered or discarded.</source>
        <translation>Bu mesaj iletildi veya silindi.</translation>
    </message>
    <message>
        <source>This message belongs to no known payment.</source>
        <translation>Bu mesaj bilinen bir ödemeye ait değil.</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Adres</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Oluşturma</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Deneme</translation>
    </message>
    <message>
        <source>Parked at</source>
        <translation>Askıya alınma</translation>
    </message>
    <message>
        <source>Next attempt</source>
        <translation>Sonraki deneme</translation>
    </message>
    <message>
        <source>Retried until</source>
        <translation>Denemelerin bitişi</translation>
    </message>
    <message>
        <source>Your role may not see payloads, because they can contain customer data.</source>
        <translation>Mesaj içerikleri müşteri verisi barındırabildiği için rolünüze gösterilmez.</translation>
    </message>
    <message>
        <source>Showing the first %1 of %2 bytes.</source>
        <translation>%2 baytın ilk %1 baytı gösteriliyor.</translation>
    </message>
    <message>
        <source>Last error</source>
        <translation>Son hata</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>İçerik</translation>
    </message>
    <message>
        <source>Open payment</source>
        <translation>Ödemeyi aç</translation>
    </message>
    <message>
        <source>Select a message in the list.</source>
        <translation>Listeden bir mesaj seçin.</translation>
    </message>
    <message>
        <source>No message is selected.</source>
        <translation>Seçili mesaj yok.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::MessageSource</name>
    <message>
        <source>State</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>Aşama</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>Ödeme</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Yaş</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Deneme</translation>
    </message>
    <message>
        <source>Last error</source>
        <translation>Son hata</translation>
    </message>
    <message>
        <source>Parked at</source>
        <translation>Askıya alınma</translation>
    </message>
    <message>
        <source>Next attempt</source>
        <translation>Sonraki deneme</translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::MessageSummary</name>
    <message>
        <source>Outbox backlog</source>
        <translation>Giden kutusu</translation>
    </message>
    <message>
        <source>Oldest unsent</source>
        <translation>En eski mesaj</translation>
    </message>
    <message>
        <source>Worker queue</source>
        <translation>İş kuyruğu</translation>
    </message>
    <message>
        <source>Waiting webhooks</source>
        <translation>Bekleyen webhook</translation>
    </message>
    <message>
        <source>Parked</source>
        <translation>Askıda</translation>
    </message>
    <message>
        <source>No running engine has the relay role.</source>
        <translation>relay rolünde çalışan motor yok.</translation>
    </message>
    <message>
        <source>Messages stay in the outbox until you start one.</source>
        <translation>Bu rolde bir motor başlatılana kadar mesajlar giden kutusunda kalır.</translation>
    </message>
    <message>
        <source>No running engine has the worker role.</source>
        <translation>worker rolünde çalışan motor yok.</translation>
    </message>
    <message>
        <source>Messages stay in the worker queue until you start one.</source>
        <translation>Bu rolde bir motor başlatılana kadar mesajlar iş kuyruğunda kalır.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::MessagesPage</name>
    <message>
        <source>Messages</source>
        <translation>Mesajlar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::MessagesPanel</name>
    <message>
        <source>Selected: %1</source>
        <translation>Seçili: %1</translation>
    </message>
    <message>
        <source>No message matches %1.</source>
        <translation>%1 filtresine uyan mesaj yok.</translation>
    </message>
    <message>
        <source>Clear the filter</source>
        <translation>Filtreyi temizle</translation>
    </message>
    <message>
        <source>No message is parked.</source>
        <translation>Askıda mesaj yok.</translation>
    </message>
    <message>
        <source>A message is parked when its automatic retries run out.</source>
        <translation>Otomatik denemeleri tükenen mesajlar askıya alınır.</translation>
    </message>
    <message>
        <source>No message is waiting.</source>
        <translation>Bekleyen mesaj yok.</translation>
    </message>
    <message>
        <source>Delivered webhooks appear in each payment&apos;s timeline.</source>
        <translation>İletilen webhook&apos;lar ödemenin zaman çizelgesinde görünür.</translation>
    </message>
    <message>
        <source>Messages: %1</source>
        <translation>%1 mesaj</translation>
    </message>
    <message>
        <source>Messages: %1 or more</source>
        <translation>En az %1 mesaj</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>Şimdi dene</translation>
    </message>
    <message>
        <source>Retry all matching…</source>
        <translation>Filtreye uyanları dene…</translation>
    </message>
    <message>
        <source>Discard…</source>
        <translation>Sil…</translation>
    </message>
    <message>
        <source>Select at most %1 messages.</source>
        <translation>En çok %1 mesaj seçin.</translation>
    </message>
    <message>
        <source>No message is selected.</source>
        <translation>Seçili mesaj yok.</translation>
    </message>
    <message>
        <source>Parked</source>
        <translation>Askıda</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Bekliyor</translation>
    </message>
    <message>
        <source>Filter, for example %1</source>
        <translation>Filtre, örneğin %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::RetryAllDialog</name>
    <message>
        <source>Counting messages…</source>
        <translation>Mesajlar sayılıyor…</translation>
    </message>
    <message>
        <source>Retry parked messages</source>
        <translation>Askıdaki mesajları yeniden dene</translation>
    </message>
    <message>
        <source>Retry waiting messages</source>
        <translation>Bekleyen mesajları yeniden dene</translation>
    </message>
    <message>
        <source>No filter</source>
        <translation>Filtre yok</translation>
    </message>
    <message>
        <source>Each message becomes due now and gets a new retry budget.</source>
        <translation>Her mesaj hemen sıraya alınır ve deneme sayısı sıfırlanır.</translation>
    </message>
    <message>
        <source>Each message becomes due now. Messages that are already due are not counted.</source>
        <translation>Her mesaj hemen sıraya alınır. Zaten sırada olanlar sayılmaz.</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Yeniden dene</translation>
    </message>
    <message>
        <source>More than %1 messages match. This retries the first %1; repeat it for the rest.</source>
        <translation>Filtreye uyan mesaj sayısı %1 sınırını aşıyor. İlk %1 mesaj yeniden denenecek; kalanlar için işlemi tekrarlayın.</translation>
    </message>
    <message>
        <source>Matching messages: %1</source>
        <translation>Filtreye uyan mesajlar: %1</translation>
    </message>
    <message>
        <source>Retry %1</source>
        <comment>a number of messages</comment>
        <translation>%1 mesajı yeniden dene</translation>
    </message>
</context>
<context>
    <name>tekil::ui::metrics::AlarmsPanel</name>
    <message>
        <source>State</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Priority</source>
        <translation>Öncelik</translation>
    </message>
    <message>
        <source>Alarm and peak value</source>
        <translation>Alarm ve tepe değeri</translation>
    </message>
    <message>
        <source>Raised</source>
        <translation>Başlangıç</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>Operator response</source>
        <translation>Operatör işlemi</translation>
    </message>
    <message>
        <source>Alarm history</source>
        <translation>Alarm geçmişi</translation>
    </message>
    <message>
        <source>No alarm has been raised.</source>
        <translation>Henüz alarm oluşmadı.</translation>
    </message>
    <message>
        <source>Engines with the metrics role record alarms here.</source>
        <translation>Alarmları metrics rolündeki motorlar kaydeder.</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Aktif</translation>
    </message>
    <message>
        <source>Cleared</source>
        <translation>Sona erdi</translation>
    </message>
    <message>
        <source>Select an alarm to see its next step.</source>
        <translation>Yapılacak işlemi görmek için bir alarm seçin.</translation>
    </message>
    <message>
        <source>Next step: %1</source>
        <translation>Yapılacak işlem: %1</translation>
    </message>
    <message>
        <source>Show charts</source>
        <translation>Grafikleri göster</translation>
    </message>
</context>
<context>
    <name>tekil::ui::metrics::MetricsPage</name>
    <message>
        <source>Charts</source>
        <translation>Grafikler</translation>
    </message>
    <message>
        <source>Alarm history</source>
        <translation>Alarm geçmişi</translation>
    </message>
    <message>
        <source>Thresholds</source>
        <translation>Eşikler</translation>
    </message>
    <message>
        <source>Total</source>
        <translation>Toplam</translation>
    </message>
    <message>
        <source>By merchant</source>
        <translation>İşyeri bazında</translation>
    </message>
    <message>
        <source>By provider</source>
        <translation>Sağlayıcı bazında</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>Metrikler</translation>
    </message>
    <message>
        <source>Breakdown</source>
        <translation>Kırılım</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>Uzaklaştır</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Kaydet</translation>
    </message>
    <message>
        <source>Save as PNG…</source>
        <translation>PNG olarak kaydet…</translation>
    </message>
    <message>
        <source>Save as CSV…</source>
        <translation>CSV olarak kaydet…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>all engines</source>
        <translation>tüm motorlar</translation>
    </message>
    <message>
        <source>all engines · drag across a chart to zoom</source>
        <translation>tüm motorlar · yakınlaştırmak için grafikte sürükleyin</translation>
    </message>
    <message>
        <source>%1 per point</source>
        <translation>Nokta başına %1</translation>
    </message>
    <message>
        <source>Latest %1 alarms</source>
        <translation>Son %1 alarm</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>%1 kaydedildi</translation>
    </message>
    <message>
        <source>Save charts</source>
        <translation>Grafikleri kaydet</translation>
    </message>
    <message>
        <source>Cannot save %1.</source>
        <translation>%1 kaydedilemedi.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::metrics::ThresholdDialog</name>
    <message>
        <source>Threshold (%1)</source>
        <translation>Eşik (%1)</translation>
    </message>
    <message>
        <source>Turn this alarm off</source>
        <translation>Bu alarmı kapat</translation>
    </message>
    <message>
        <source>Continue…</source>
        <translation>Devam…</translation>
    </message>
    <message>
        <source>Current: %1. New: %2.</source>
        <translation>Mevcut: %1. Yeni: %2.</translation>
    </message>
    <message>
        <source>Enter a whole number from 0 to %1.</source>
        <translation>0 ile %1 arasında bir tam sayı girin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::metrics::ThresholdsPanel</name>
    <message>
        <source>Alarm</source>
        <translation>Alarm</translation>
    </message>
    <message>
        <source>Priority</source>
        <translation>Öncelik</translation>
    </message>
    <message>
        <source>Threshold</source>
        <translation>Eşik</translation>
    </message>
    <message>
        <source>Awaiting approval</source>
        <translation>Onay bekleyen</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>Bekleme</translation>
    </message>
    <message>
        <source>Clears at</source>
        <translation>Sona erme koşulu</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Yapılacak işlem</translation>
    </message>
    <message>
        <source>Alarm thresholds</source>
        <translation>Alarm eşikleri</translation>
    </message>
    <message>
        <source>An admin or finance user requests a change, and another finance user approves it.</source>
        <translation>Değişikliği yönetici veya finans kullanıcısı talep eder, başka bir finans kullanıcısı onaylar.</translation>
    </message>
    <message>
        <source>Show request</source>
        <translation>Talebi göster</translation>
    </message>
    <message>
        <source>Change threshold…</source>
        <translation>Eşiği değiştir…</translation>
    </message>
    <message>
        <source>Request a threshold change</source>
        <translation>Eşik değişikliği talebi</translation>
    </message>
    <message>
        <source>Request change</source>
        <translation>Değişiklik talep et</translation>
    </message>
    <message>
        <source>≤ %1 for %2</source>
        <translation>%2 boyunca ≤ %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::overview::BooksLine</name>
    <message>
        <source>Debits = credits</source>
        <comment>the two sides of the books</comment>
        <translation>Borç = alacak</translation>
    </message>
</context>
<context>
    <name>tekil::ui::overview::EngineList</name>
    <message>
        <source>Engines</source>
        <translation>Motorlar</translation>
    </message>
    <message>
        <source>No engine was at work here in the last day.</source>
        <translation>Son bir günde burada çalışan motor olmadı.</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n tane daha</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::overview::OverviewPage</name>
    <message>
        <source>Overview</source>
        <translation>Genel bakış</translation>
    </message>
    <message>
        <source>The overview could not be read.</source>
        <translation>Genel bakış okunamadı.</translation>
    </message>
    <message>
        <source>What is shown is older. It is read again every second. %1</source>
        <translation>Görünenler daha eski. Saniyede bir yeniden okunur. %1</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>%1 itibarıyla</translation>
    </message>
    <message>
        <source>all engines, now and the last minute</source>
        <translation>bütün motorlar, şu an ve son dakika</translation>
    </message>
    <message>
        <source>is being read</source>
        <translation>okunuyor</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 ödeme</translation>
    </message>
    <message numerus="yes">
        <source>%n engines run</source>
        <translation>
            <numerusform>%n motor çalışıyor</numerusform>
        </translation>
    </message>
    <message>
        <source>Payments now</source>
        <translation>Ödemeler şu an</translation>
    </message>
    <message>
        <source>flow of the last minute; line width follows the flow</source>
        <translation>son dakikanın akışı; çizgi kalınlığı akışı izler</translation>
    </message>
    <message>
        <source>It is read again every second. %1</source>
        <translation>Her saniye yeniden okunur. %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::payments::CustomerBlock</name>
    <message>
        <source>To tell the customer</source>
        <translation>Müşteriye söylenecek</translation>
    </message>
    <message>
        <source>Copy the sentence in %1</source>
        <translation>%1 cümleyi kopyala</translation>
    </message>
</context>
<context>
    <name>tekil::ui::payments::NotesBlock</name>
    <message>
        <source>Notes</source>
        <translation>Notlar</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>a person, when</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Your role does not read it.</source>
        <translation>Rolünüz bunu göremez.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::payments::PaymentInspector</name>
    <message>
        <source>No payment is selected.</source>
        <translation>Seçili ödeme yok.</translation>
    </message>
    <message>
        <source>Choose one in the list, or find one with Ctrl+K.</source>
        <translation>Listeden seçin ya da Ctrl+K ile bulun.</translation>
    </message>
    <message>
        <source>Copy summary</source>
        <translation>Özeti kopyala</translation>
    </message>
    <message>
        <source>There is no payment with this id.</source>
        <translation>Bu kimlikte ödeme yok.</translation>
    </message>
    <message>
        <source>for %1</source>
        <comment>how long it has been in this state</comment>
        <translation>%1 süredir</translation>
    </message>
    <message>
        <source>%1, as of %2</source>
        <translation>%1, %2 itibarıyla</translation>
    </message>
    <message>
        <source>Invoice %1</source>
        <translation>Fatura %1</translation>
    </message>
    <message>
        <source>account %1</source>
        <translation>hesap %1</translation>
    </message>
    <message>
        <source>proof: charged</source>
        <translation>kanıt: tahsil</translation>
    </message>
    <message>
        <source>proof: not charged</source>
        <translation>kanıt: tahsil yok</translation>
    </message>
    <message>
        <source>none written</source>
        <translation>yazılmadı</translation>
    </message>
    <message>
        <source>none written; if charged:</source>
        <translation>yazılmadı; tahsil edilirse:</translation>
    </message>
    <message>
        <source>What the merchant asked for</source>
        <translation>İşyerinin istediği</translation>
    </message>
    <message>
        <source>Stored answer, the same for every repeat</source>
        <translation>Saklı yanıt, her tekrara aynı</translation>
    </message>
    <message>
        <source>Stored answer</source>
        <translation>Saklı yanıt</translation>
    </message>
    <message>
        <source>Nothing has been sent to a provider.</source>
        <translation>Sağlayıcıya hiçbir şey gönderilmedi.</translation>
    </message>
    <message>
        <source>Attempt %1 · %2</source>
        <translation>Deneme %1 · %2</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Başlangıç</translation>
    </message>
    <message>
        <source>Took</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>Send before</source>
        <translation>Son gönderme</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gönderilen</translation>
    </message>
    <message>
        <source>Came back</source>
        <translation>Gelen</translation>
    </message>
    <message>
        <source>Your role does not read what was sent and what came back.</source>
        <translation>Rolünüz gönderileni ve geleni göremez.</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Özet</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>İstek</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Denemeler</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Geçmiş</translation>
    </message>
    <message>
        <source>Parts of the payment</source>
        <translation>Ödemenin bölümleri</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>Ayrıntı paneli</translation>
    </message>
    <message>
        <source>A request for it is open already.</source>
        <translation>Bunun için zaten açık bir talep var.</translation>
    </message>
    <message>
        <source>All of it was given back.</source>
        <translation>Tamamı iade edildi.</translation>
    </message>
    <message>
        <source>Request reversal…</source>
        <translation>Ters kayıt talep et…</translation>
    </message>
    <message>
        <source>Request: charged…</source>
        <translation>Talep: tahsil edildi…</translation>
    </message>
    <message>
        <source>Request: not charged…</source>
        <translation>Talep: tahsil edilmedi…</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Göster</translation>
    </message>
    <message>
        <source>Not connected: nothing can be asked for.</source>
        <translation>Bağlı değil: şu an talep edilemez.</translation>
    </message>
    <message>
        <source>Customer&apos;s payments</source>
        <translation>Müşterinin ödemeleri</translation>
    </message>
    <message>
        <source>The payment is being read.</source>
        <translation>Ödeme okunuyor.</translation>
    </message>
    <message>
        <source>This payment cannot be read now.</source>
        <translation>Bu ödeme şu anda okunamıyor.</translation>
    </message>
    <message>
        <source>It is read as soon as the database answers.</source>
        <translation>Veritabanı yanıt verir vermez okunur.</translation>
    </message>
    <message>
        <source>Payment %1</source>
        <translation>Ödeme %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::payments::PaymentsPage</name>
    <message>
        <source>Payments</source>
        <translation>Ödemeler</translation>
    </message>
    <message>
        <source>newest first</source>
        <translation>en yeni önce</translation>
    </message>
    <message>
        <source>There are no payments yet.</source>
        <translation>Henüz ödeme yok.</translation>
    </message>
    <message>
        <source>They appear here as soon as a merchant sends one.</source>
        <translation>Bir işyeri gönderir göndermez burada görünürler.</translation>
    </message>
    <message>
        <source>No unknown payments.</source>
        <translation>Belirsiz ödeme yok.</translation>
    </message>
    <message>
        <source>Every payment has a known outcome.</source>
        <translation>Her ödemenin sonucu belli.</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Süzgeci temizle</translation>
    </message>
    <message>
        <source>No payment matches %1.</source>
        <translation>%1 ile eşleşen ödeme yok.</translation>
    </message>
    <message>
        <source>Clear the filter with Esc to see all.</source>
        <translation>Hepsini görmek için süzgeci Esc ile temizleyin.</translation>
    </message>
    <message>
        <source>%1 match</source>
        <translation>%1 eşleşme</translation>
    </message>
    <message>
        <source>more than %1 match</source>
        <translation>%1 üstü eşleşme</translation>
    </message>
    <message>
        <source>%1 of %2%3 payments</source>
        <translation>%2%3 ödemenin %1 tanesi</translation>
    </message>
    <message>
        <source>%1 payments and more</source>
        <translation>%1 ödeme ve fazlası</translation>
    </message>
    <message>
        <source>operation</source>
        <translation>işlem</translation>
    </message>
    <message>
        <source>key</source>
        <translation>anahtar</translation>
    </message>
    <message>
        <source>invoice</source>
        <translation>fatura</translation>
    </message>
    <message>
        <source>Invoice %1</source>
        <translation>Fatura %1</translation>
    </message>
    <message numerus="yes">
        <source>%n payments</source>
        <translation>
            <numerusform>%n ödeme</numerusform>
        </translation>
    </message>
    <message>
        <source>customer</source>
        <translation>müşteri</translation>
    </message>
    <message>
        <source>Payments of %1</source>
        <comment>an amount, as it was typed</comment>
        <translation>%1 tutarındaki ödemeler</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>tutar</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>referans</translation>
    </message>
    <message>
        <source>field:value, for example state:unknown or amount&gt;%1</source>
        <translation>alan:değer, örneğin state:belirsiz ya da amount&gt;%1</translation>
    </message>
    <message>
        <source>state: invoice: key: merchant: account: amount&gt; created: id: currency: type: provider: customer: reference: case:</source>
        <translation>state: invoice: key: merchant: account: amount&gt; created: id: currency: type: provider: customer: reference: case:</translation>
    </message>
    <message>
        <source>refund</source>
        <translation>iade</translation>
    </message>
    <message>
        <source>had paid it when this key came</source>
        <translation>bu anahtar geldiğinde ödenmişti</translation>
    </message>
</context>
<context>
    <name>tekil::ui::payments::ReservationBlock</name>
    <message>
        <source>Reservation</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>none was made</source>
        <translation>yapılmadı</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>%1 anından beri</translation>
    </message>
    <message>
        <source>freed by proof only</source>
        <translation>yalnız kanıtla kalkar</translation>
    </message>
    <message>
        <source>spent %1</source>
        <translation>harcandı %1</translation>
    </message>
    <message>
        <source>freed %1</source>
        <translation>kaldırıldı %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::CaseDetail</name>
    <message>
        <source>No case is selected.</source>
        <translation>Seçili vaka yok.</translation>
    </message>
    <message>
        <source>Choose one in the list.</source>
        <translation>Listeden birini seçin.</translation>
    </message>
    <message>
        <source>There is no case with this number.</source>
        <translation>Bu numarada vaka yok.</translation>
    </message>
    <message>
        <source>was due %1</source>
        <comment>a day</comment>
        <translation>son günü %1 idi</translation>
    </message>
    <message>
        <source>due %1</source>
        <comment>a day</comment>
        <translation>son gün %1</translation>
    </message>
    <message>
        <source>for %1</source>
        <comment>how long</comment>
        <translation>%1 süredir</translation>
    </message>
    <message>
        <source>Resolved</source>
        <translation>Çözüldü</translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation>Günü geçti</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Açık</translation>
    </message>
    <message>
        <source>Case %1</source>
        <translation>Vaka %1</translation>
    </message>
    <message>
        <source>invoice %1</source>
        <translation>fatura %1</translation>
    </message>
    <message>
        <source>A request waits.</source>
        <translation>Bir istek bekliyor.</translation>
    </message>
    <message>
        <source>%1, by %2</source>
        <comment>what was asked for, who</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Here</source>
        <translation>Burada</translation>
    </message>
    <message>
        <source>The provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Not connected: nothing can be done now.</source>
        <translation>Bağlantı yok: şimdi bir şey yapılamaz.</translation>
    </message>
    <message>
        <source>A request waits for a decision already.</source>
        <translation>Zaten karar bekleyen bir istek var.</translation>
    </message>
    <message>
        <source>What was told</source>
        <translation>Söylenenler</translation>
    </message>
    <message>
        <source>Show request</source>
        <translation>İsteği göster</translation>
    </message>
    <message>
        <source>Open payment</source>
        <translation>Ödemeyi aç</translation>
    </message>
    <message>
        <source>Open file</source>
        <translation>Dosyayı aç</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::CasesPanel</name>
    <message>
        <source>Cases</source>
        <translation>Vakalar</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Açık</translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation>Günü geçmiş</translation>
    </message>
    <message>
        <source>With you</source>
        <translation>Sizde</translation>
    </message>
    <message>
        <source>Resolved</source>
        <translation>Çözülmüş</translation>
    </message>
    <message>
        <source>No open cases.</source>
        <translation>Açık vaka yok.</translation>
    </message>
    <message>
        <source>The books agree with what the providers have told.</source>
        <translation>Defter, sağlayıcıların söyledikleriyle uyuşuyor.</translation>
    </message>
    <message>
        <source>No case was resolved yet.</source>
        <translation>Henüz çözülen vaka yok.</translation>
    </message>
    <message>
        <source>Show open cases</source>
        <translation>Açık vakaları göster</translation>
    </message>
    <message>
        <source>No case is overdue.</source>
        <translation>Günü geçmiş vaka yok.</translation>
    </message>
    <message>
        <source>You have taken no case.</source>
        <translation>Üstlendiğiniz vaka yok.</translation>
    </message>
    <message>
        <source>There is no such case.</source>
        <translation>Böyle bir vaka yok.</translation>
    </message>
    <message>
        <source>Give back</source>
        <translation>Geri ver</translation>
    </message>
    <message>
        <source>Take</source>
        <translation>Üstlen</translation>
    </message>
    <message>
        <source>Select a case.</source>
        <translation>Bir vaka seçin.</translation>
    </message>
    <message>
        <source>Take it before you hand it over.</source>
        <translation>Devretmeden önce üstlenin.</translation>
    </message>
    <message>
        <source>Given back.</source>
        <translation>Geri verildi.</translation>
    </message>
    <message>
        <source>Taken. It is with you.</source>
        <translation>Üstlenildi. Sizde.</translation>
    </message>
    <message>
        <source>The note stands at the case.</source>
        <translation>Not vakada duruyor.</translation>
    </message>
    <message>
        <source>Handed over to %1.</source>
        <translation>%1 kişisine devredildi.</translation>
    </message>
    <message>
        <source>Asked for. Another person decides it under Approvals.</source>
        <translation>İstendi. Onaylar sayfasında başka bir kişi karar verir.</translation>
    </message>
    <message numerus="yes">
        <source>%n cases, exact</source>
        <translation>
            <numerusform>%n vaka, kesin</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 cases and more</source>
        <translation>%1 vaka ve fazlası</translation>
    </message>
    <message>
        <source>Add note…</source>
        <translation>Not ekle…</translation>
    </message>
    <message>
        <source>Hand over…</source>
        <translation>Devret…</translation>
    </message>
    <message>
        <source>Which cases</source>
        <translation>Hangi vakalar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ChoiceBox</name>
    <message>
        <source>Choose…</source>
        <translation>Seçin…</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::CountLine</name>
    <message>
        <source>%1 known from %2</source>
        <translation>%1 satır %2 dosyasından biliniyor</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>Okunan</translation>
    </message>
    <message>
        <source>New</source>
        <translation>Yeni</translation>
    </message>
    <message>
        <source>Known</source>
        <translation>Bilinen</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>Atlanan</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>Okunamayan</translation>
    </message>
    <message>
        <source>Not taken</source>
        <translation>Alınmayan</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::FileDetail</name>
    <message>
        <source>No file is selected.</source>
        <translation>Seçili dosya yok.</translation>
    </message>
    <message>
        <source>Choose one in the list, or import one with Ctrl+O.</source>
        <translation>Listeden birini seçin ya da Ctrl+O ile içe aktarın.</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>Satırlar</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Açık</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>Okunamayan</translation>
    </message>
    <message>
        <source>Nothing is open.</source>
        <translation>Açık bir şey yok.</translation>
    </message>
    <message>
        <source>Every line of it is settled.</source>
        <translation>Her satırı kapandı.</translation>
    </message>
    <message>
        <source>No line of it was taken.</source>
        <translation>Hiçbir satırı alınmadı.</translation>
    </message>
    <message>
        <source>Every record could be read.</source>
        <translation>Her kayıt okunabildi.</translation>
    </message>
    <message>
        <source>There is no such file.</source>
        <translation>Böyle bir dosya yok.</translation>
    </message>
    <message>
        <source>No line of it counts.</source>
        <translation>Hiçbir satırı sayılmaz.</translation>
    </message>
    <message>
        <source>What follows waits.</source>
        <translation>Sonucu bekliyor.</translation>
    </message>
    <message>
        <source>What follows waits for a decision.</source>
        <translation>Sonucu karar bekliyor.</translation>
    </message>
    <message>
        <source>Ask for its release.</source>
        <translation>Serbest bırakılmasını isteyin.</translation>
    </message>
    <message>
        <source>What its release does</source>
        <translation>Serbest bırakılınca olacaklar</translation>
    </message>
    <message>
        <source>Not connected: nothing can be done now.</source>
        <translation>Bağlantı yok: şimdi bir şey yapılamaz.</translation>
    </message>
    <message>
        <source>Parts of the file</source>
        <translation>Dosyanın bölümleri</translation>
    </message>
    <message>
        <source>Proof</source>
        <translation>Kanıt</translation>
    </message>
    <message>
        <source>Show request</source>
        <translation>İsteği göster</translation>
    </message>
    <message>
        <source>Open payment</source>
        <translation>Ödemeyi aç</translation>
    </message>
    <message>
        <source>Ask for its release…</source>
        <translation>Serbest bırakılmasını iste…</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::FilesPanel</name>
    <message>
        <source>No file waits for anybody.</source>
        <translation>Kimseyi bekleyen dosya yok.</translation>
    </message>
    <message>
        <source>Everything that providers told is settled.</source>
        <translation>Sağlayıcıların söylediği her şey kapandı.</translation>
    </message>
    <message>
        <source>Show all files</source>
        <translation>Bütün dosyaları göster</translation>
    </message>
    <message>
        <source>No settlement files have been imported.</source>
        <translation>Henüz mutabakat dosyası alınmadı.</translation>
    </message>
    <message>
        <source>Drop one here or press Ctrl+O.</source>
        <translation>Buraya bırakın ya da Ctrl+O&apos;ya basın.</translation>
    </message>
    <message>
        <source>Import a file…</source>
        <translation>Dosya içe aktar…</translation>
    </message>
    <message numerus="yes">
        <source>%n files, exact</source>
        <translation>
            <numerusform>%n dosya, kesin</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 files and more</source>
        <translation>%1 dosya ve fazlası</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Hepsi</translation>
    </message>
    <message>
        <source>Waiting for somebody</source>
        <translation>Birini bekleyenler</translation>
    </message>
    <message>
        <source>Which files</source>
        <translation>Hangi dosyalar</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dosyalar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::FormatsPanel</name>
    <message>
        <source>Sheet</source>
        <translation>Sayfa</translation>
    </message>
    <message>
        <source>Header row</source>
        <translation>Başlık satırı</translation>
    </message>
    <message>
        <source>Decimal mark</source>
        <translation>Ondalık ayırıcı</translation>
    </message>
    <message>
        <source>Date order</source>
        <translation>Tarih sırası</translation>
    </message>
    <message>
        <source>Sign of amounts</source>
        <translation>Tutarların işareti</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>Para birimi</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Saat dilimi</translation>
    </message>
    <message>
        <source>Kind of file</source>
        <translation>Dosya türü</translation>
    </message>
    <message>
        <source>From its column</source>
        <translation>Sütundan alınır</translation>
    </message>
    <message>
        <source>Sign of fees</source>
        <translation>Komisyonun işareti</translation>
    </message>
    <message>
        <source>Not a workbook</source>
        <translation>Çalışma kitabı değil</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ImportPanel</name>
    <message>
        <source>Records that cannot be read</source>
        <translation>Okunamayan kayıtlar</translation>
    </message>
    <message>
        <source>First lines of the file</source>
        <translation>Dosyanın ilk satırları</translation>
    </message>
    <message>
        <source>Every record could be read.</source>
        <translation>Her kayıt okunabildi.</translation>
    </message>
    <message>
        <source>No line of it could be read.</source>
        <translation>Hiçbir satırı okunamadı.</translation>
    </message>
    <message>
        <source>Reading it</source>
        <translation>Okunuyor</translation>
    </message>
    <message>
        <source>Sending it: %1 of %2</source>
        <translation>Gönderiliyor: %1 / %2</translation>
    </message>
    <message>
        <source>The database holds it against its SHA-256</source>
        <translation>Veritabanı SHA-256 özetiyle karşılaştırıyor</translation>
    </message>
    <message>
        <source>No connection: it goes on where it was as soon as there is one</source>
        <translation>Bağlantı yok: gelince kaldığı yerden sürer</translation>
    </message>
    <message>
        <source>%1 cannot be read.</source>
        <translation>%1 okunamıyor.</translation>
    </message>
    <message>
        <source>The database did not take it.</source>
        <translation>Veritabanı onu almadı.</translation>
    </message>
    <message>
        <source>Imported %1 by %2. Nothing was changed.</source>
        <comment>a day, a person</comment>
        <translation>%1 tarihinde %2 içe aktarmış. Hiçbir şey değişmedi.</translation>
    </message>
    <message>
        <source>The same content came as %1 of %2.</source>
        <comment>a file&apos;s name, a provider</comment>
        <translation>Aynı içerik %2 sağlayıcısının %1 dosyasıyla gelmişti.</translation>
    </message>
    <message>
        <source>It was stopped. Nothing was changed.</source>
        <translation>Durduruldu. Hiçbir şey değişmedi.</translation>
    </message>
    <message>
        <source>The engine could not look at it.</source>
        <translation>Motor ona bakamadı.</translation>
    </message>
    <message>
        <source>This content was imported before. Nothing was changed.</source>
        <translation>Bu içerik daha önce alınmış. Hiçbir şey değişmedi.</translation>
    </message>
    <message>
        <source>The engine could not import it. Nothing was changed.</source>
        <translation>Motor onu içe aktaramadı. Hiçbir şey değişmedi.</translation>
    </message>
    <message>
        <source>It was not imported.</source>
        <translation>İçe aktarılmadı.</translation>
    </message>
    <message>
        <source>Imported. What follows from it waits for another person.</source>
        <translation>İçe aktarıldı. Sonucu başka bir kişiyi bekliyor.</translation>
    </message>
    <message>
        <source>Ask for its release: somebody else of finance decides.</source>
        <translation>Serbest bırakılmasını isteyin: finanstan başka biri karar verir.</translation>
    </message>
    <message>
        <source>Imported. Nothing follows from it that has to wait.</source>
        <translation>İçe aktarıldı. Beklemesi gereken bir sonucu yok.</translation>
    </message>
    <message numerus="yes">
        <source>%n more to come</source>
        <translation>
            <numerusform>%n tane daha var</numerusform>
        </translation>
    </message>
    <message>
        <source>Asking for an engine</source>
        <translation>Motor isteniyor</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>Satırlar</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>Okunamayan</translation>
    </message>
    <message numerus="yes">
        <source>Import %n lines</source>
        <translation>
            <numerusform>%n satırı içe aktar</numerusform>
        </translation>
    </message>
    <message>
        <source>Next file</source>
        <translation>Sonraki dosya</translation>
    </message>
    <message>
        <source>Do not import it</source>
        <translation>Vazgeç</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>Choose another provider or profile, and read it again.</source>
        <translation>Başka bir sağlayıcı ya da profil seçip yeniden okutun.</translation>
    </message>
    <message>
        <source>Not connected: nothing can be done now.</source>
        <translation>Bağlantı yok: şimdi bir şey yapılamaz.</translation>
    </message>
    <message>
        <source>Nothing is being imported</source>
        <translation>İçe aktarılan bir şey yok</translation>
    </message>
    <message>
        <source>At work on %1</source>
        <comment>a file</comment>
        <translation>%1 üzerinde çalışılıyor</translation>
    </message>
    <message>
        <source>%1 was read and not imported</source>
        <comment>a file</comment>
        <translation>%1 okundu, içe aktarılmadı</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Profile</source>
        <translation>Profil</translation>
    </message>
    <message>
        <source>Read it again</source>
        <translation>Yeniden okut</translation>
    </message>
    <message>
        <source>Which records</source>
        <translation>Hangi kayıtlar</translation>
    </message>
    <message>
        <source>Ask for its release…</source>
        <translation>Serbest bırakılmasını iste…</translation>
    </message>
    <message>
        <source>Show the file</source>
        <translation>Dosyayı göster</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Durdur</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>İçe aktarma</translation>
    </message>
    <message>
        <source>The file cannot be imported as it was read.</source>
        <translation>Dosya bu haliyle içe aktarılamıyor.</translation>
    </message>
    <message>
        <source>The file did not pass validation. None of its lines would count.</source>
        <translation>Dosya doğrulamadan geçmedi. Hiçbir satırı işleme alınmaz.</translation>
    </message>
    <message>
        <source>Map the file&apos;s columns, or choose another provider or profile and read it again.</source>
        <translation>Dosyanın sütunlarını eşleyin ya da başka bir sağlayıcı veya profil seçip yeniden okutun.</translation>
    </message>
    <message>
        <source>Sheet</source>
        <translation>Sayfa</translation>
    </message>
    <message>
        <source>Map columns…</source>
        <translation>Sütunları eşle…</translation>
    </message>
    <message>
        <source>Detect</source>
        <translation>Otomatik</translation>
    </message>
    <message>
        <source>Choose the provider of this file.</source>
        <translation>Bu dosyanın sağlayıcısını seçin.</translation>
    </message>
    <message>
        <source>Choose the sheet to import.</source>
        <translation>İçe aktarılacak sayfayı seçin.</translation>
    </message>
    <message>
        <source>Choose the profile of this file.</source>
        <translation>Bu dosyanın profilini seçin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::MappingDialog</name>
    <message>
        <source>Profile name</source>
        <translation>Profil adı</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Yeniden dene</translation>
    </message>
    <message>
        <source>Map columns</source>
        <translation>Sütunları eşle</translation>
    </message>
    <message>
        <source>for example: acme-bank-pos</source>
        <translation>örneğin: ornek-bank-pos</translation>
    </message>
    <message>
        <source>Save profile</source>
        <translation>Profili kaydet</translation>
    </message>
    <message>
        <source>Reading the file…</source>
        <translation>Dosya okunuyor…</translation>
    </message>
    <message>
        <source>The file cannot be shown as a table.</source>
        <translation>Dosya tablo olarak gösterilemiyor.</translation>
    </message>
    <message>
        <source>%1 · starting from the profile %2</source>
        <translation>%1 · %2 profili temel alındı</translation>
    </message>
    <message>
        <source>Open choices: %1. The totals appear when none is left.</source>
        <translation>Bekleyen seçim: %1. Hepsi yapılınca toplamlar gösterilir.</translation>
    </message>
    <message>
        <source>Calculating the totals…</source>
        <translation>Toplamlar hesaplanıyor…</translation>
    </message>
    <message>
        <source>The whole file is read.</source>
        <translation>Dosyanın tamamı okunuyor.</translation>
    </message>
    <message>
        <source>Will be saved as version %1. Enter another name to keep this profile unchanged.</source>
        <translation>Sürüm %1 olarak kaydedilecek. Bu profilin değişmemesi için başka bir ad girin.</translation>
    </message>
    <message>
        <source>Enter a name of lower-case letters a-z, digits and hyphens.</source>
        <translation>Küçük harf (a-z), rakam ve kısa çizgiden oluşan bir ad girin.</translation>
    </message>
    <message>
        <source>This profile has a newer version. Enter another name, or map the file again.</source>
        <translation>Bu profilin daha yeni bir sürümü var. Başka bir ad girin ya da dosyayı yeniden eşleyin.</translation>
    </message>
    <message>
        <source>Another profile has this name. Enter a different one.</source>
        <translation>Bu adla başka bir profil var. Farklı bir ad girin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::MappingGrid</name>
    <message>
        <source>First rows of the file</source>
        <translation>Dosyanın ilk satırları</translation>
    </message>
    <message>
        <source>Role of column %1</source>
        <translation>%1 sütununun rolü</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::MatchDialog</name>
    <message>
        <source>Payments that fit</source>
        <translation>Uyan ödemeler</translation>
    </message>
    <message>
        <source>Find a payment</source>
        <translation>Ödeme bul</translation>
    </message>
    <message>
        <source>Match to a payment</source>
        <translation>Ödemeyle eşleştir</translation>
    </message>
    <message>
        <source>Which payment is the charge of %1 at %2?</source>
        <comment>an amount, a provider</comment>
        <translation>%1 tutarlı %2 tahsilatı hangi ödemenin?</translation>
    </message>
    <message>
        <source>Invoice, or a payment&apos;s id</source>
        <translation>Fatura ya da ödemenin kimliği</translation>
    </message>
    <message>
        <source>No unknown payment has this amount.</source>
        <translation>Bu tutarda belirsiz ödeme yok.</translation>
    </message>
    <message>
        <source>Write the invoice of the payment that you mean.</source>
        <translation>Kastettiğiniz ödemenin faturasını yazın.</translation>
    </message>
    <message>
        <source>Deposits that fit</source>
        <translation>Uyan yatırmalar</translation>
    </message>
    <message>
        <source>Find a deposit</source>
        <translation>Yatırma bul</translation>
    </message>
    <message>
        <source>Match to a deposit</source>
        <translation>Yatırmayla eşleştir</translation>
    </message>
    <message>
        <source>As which deposit did the payout of %1 come?</source>
        <comment>a provider</comment>
        <translation>%1 sağlayıcısının ödediği hangi yatırmayla geldi?</translation>
    </message>
    <message>
        <source>A part of the bank&apos;s reference</source>
        <translation>Banka referansının bir parçası</translation>
    </message>
    <message>
        <source>Go on with this one</source>
        <translation>Bununla sürdür</translation>
    </message>
    <message>
        <source>What fits could not be read.</source>
        <translation>Uyanlar okunamadı.</translation>
    </message>
    <message>
        <source>Nothing is named %1.</source>
        <translation>%1 adında bir şey yok.</translation>
    </message>
    <message>
        <source>Every deposit is known to be a payout.</source>
        <translation>Her yatırmanın hangi ödeme olduğu biliniyor.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::PayoutDetail</name>
    <message>
        <source>No payout is selected.</source>
        <translation>Seçili ödenen para yok.</translation>
    </message>
    <message>
        <source>Choose one in the list.</source>
        <translation>Listeden seçin.</translation>
    </message>
    <message>
        <source>This payout is not there any more.</source>
        <translation>Bu ödenen para artık yok.</translation>
    </message>
    <message>
        <source>Its file was withdrawn.</source>
        <translation>Dosyası geri alındı.</translation>
    </message>
    <message>
        <source>Payout of %1</source>
        <translation>%1 ödemesi</translation>
    </message>
    <message>
        <source>Paid out</source>
        <translation>Ödenen</translation>
    </message>
    <message>
        <source>Has come</source>
        <translation>Gelen</translation>
    </message>
    <message>
        <source>Written off</source>
        <translation>Zarar yazıldı</translation>
    </message>
    <message>
        <source>Expected by</source>
        <translation>Beklendiği gün</translation>
    </message>
    <message>
        <source>Merchant no.</source>
        <translation>Üye işyeri no.</translation>
    </message>
    <message>
        <source>Card scheme</source>
        <translation>Kart şeması</translation>
    </message>
    <message>
        <source>Told by</source>
        <translation>Bildiren</translation>
    </message>
    <message>
        <source>Not connected: nothing can be done now.</source>
        <translation>Bağlantı yok: şimdi bir şey yapılamaz.</translation>
    </message>
    <message>
        <source>A request waits for a decision already.</source>
        <translation>Zaten karar bekleyen bir istek var.</translation>
    </message>
    <message>
        <source>On the bank account</source>
        <translation>Banka hesabında</translation>
    </message>
    <message>
        <source>A request to take the match back waits.</source>
        <translation>Eşleştirmeyi geri alma isteği bekliyor.</translation>
    </message>
    <message>
        <source>It is decided under Approvals.</source>
        <translation>Onaylar sayfasında karar verilir.</translation>
    </message>
    <message>
        <source>Take the match back…</source>
        <translation>Eşleştirmeyi geri al…</translation>
    </message>
    <message>
        <source>Open case</source>
        <translation>Vakayı aç</translation>
    </message>
    <message>
        <source>Open file</source>
        <translation>Dosyayı aç</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::PayoutsPanel</name>
    <message>
        <source>Payouts</source>
        <translation>Ödenenler</translation>
    </message>
    <message>
        <source>Show all payouts</source>
        <translation>Bütün ödenenleri göster</translation>
    </message>
    <message>
        <source>Every payout has come as it should.</source>
        <translation>Ödenen her para olması gerektiği gibi geldi.</translation>
    </message>
    <message>
        <source>No payout is awaited.</source>
        <translation>Beklenen ödeme yok.</translation>
    </message>
    <message>
        <source>No provider has told of a payout yet.</source>
        <translation>Henüz hiçbir sağlayıcı para yatırdığını bildirmedi.</translation>
    </message>
    <message>
        <source>They come with settlement files, and are looked for in the bank&apos;s statements.</source>
        <translation>Mutabakat dosyalarıyla gelir ve bankanın ekstrelerinde aranırlar.</translation>
    </message>
    <message numerus="yes">
        <source>%n payouts, exact</source>
        <translation>
            <numerusform>%n ödenen para, kesin</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 payouts and more</source>
        <translation>%1 ve daha çok ödenen para</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Tümü</translation>
    </message>
    <message>
        <source>Not come yet</source>
        <translation>Henüz gelmedi</translation>
    </message>
    <message>
        <source>Late, less or more</source>
        <translation>Geciken, eksik ya da fazla</translation>
    </message>
    <message>
        <source>Which payouts</source>
        <translation>Hangi ödenenler</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::PreviewPane</name>
    <message>
        <source>What its release does</source>
        <translation>Serbest bırakılınca olacaklar</translation>
    </message>
    <message>
        <source>What would follow</source>
        <translation>Ardından olacaklar</translation>
    </message>
    <message>
        <source>Nothing was read yet.</source>
        <translation>Henüz bir şey okunmadı.</translation>
    </message>
    <message>
        <source>The file&apos;s own proof stands here as soon as an engine has read it.</source>
        <translation>Bir motor okur okumaz dosyanın kendi kanıtı burada durur.</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ProfileDetail</name>
    <message>
        <source>The profile&apos;s text</source>
        <translation>Profilin metni</translation>
    </message>
    <message>
        <source>No profile is selected.</source>
        <translation>Seçili profil yok.</translation>
    </message>
    <message>
        <source>Choose one in the list.</source>
        <translation>Listeden birini seçin.</translation>
    </message>
    <message>
        <source>with the engine</source>
        <translation>motorla birlikte</translation>
    </message>
    <message>
        <source>version %1, %2 by %3</source>
        <translation>sürüm %1, %2, %3</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ProfileDialog</name>
    <message>
        <source>New profile</source>
        <translation>Yeni profil</translation>
    </message>
    <message>
        <source>Change the profile %1</source>
        <translation>%1 profilini değiştir</translation>
    </message>
    <message>
        <source>It begins with the text of %1.</source>
        <translation>%1 profilinin metniyle başlar.</translation>
    </message>
    <message>
        <source>Files that were read by the versions before stay as they are.</source>
        <translation>Önceki sürümlerin okuduğu dosyalar olduğu gibi kalır.</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Ad</translation>
    </message>
    <message>
        <source>How the source writes its files</source>
        <translation>Kaynağın dosyalarını nasıl yazdığı</translation>
    </message>
    <message>
        <source>Save and check</source>
        <translation>Kaydet ve denetle</translation>
    </message>
    <message>
        <source>Write a name: a-z, 0-9 and -.</source>
        <translation>Bir ad yazın: a-z, 0-9 ve -.</translation>
    </message>
    <message>
        <source>Saved. An engine looks at it…</source>
        <translation>Kaydedildi. Bir motor bakıyor…</translation>
    </message>
    <message>
        <source>Saved. No engine that reads settlement files runs; one looks at it once it does.</source>
        <translation>Kaydedildi. Mutabakat dosyası okuyan motor çalışmıyor; çalışınca bakacak.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>Kaydediliyor…</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ProfilesPanel</name>
    <message>
        <source>Profiles</source>
        <translation>Profiller</translation>
    </message>
    <message>
        <source>There are no profiles yet.</source>
        <translation>Henüz profil yok.</translation>
    </message>
    <message>
        <source>They come with the first engine that reads settlement files.</source>
        <translation>Mutabakat dosyası okuyan ilk motorla gelirler.</translation>
    </message>
    <message>
        <source>Not connected: nothing can be done now.</source>
        <translation>Bağlantı yok: şimdi bir şey yapılamaz.</translation>
    </message>
    <message>
        <source>Select a profile.</source>
        <translation>Bir profil seçin.</translation>
    </message>
    <message>
        <source>A shipped profile stays as it is: make a new one from it.</source>
        <translation>Birlikte gelen profil olduğu gibi kalır: ondan yenisini yapın.</translation>
    </message>
    <message numerus="yes">
        <source>%n profiles</source>
        <translation>
            <numerusform>%n profil</numerusform>
        </translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>Değiştir…</translation>
    </message>
    <message>
        <source>New from this one…</source>
        <translation>Bundan yenisi…</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ProofBlock</name>
    <message>
        <source>The file says</source>
        <translation>Dosya diyor</translation>
    </message>
    <message>
        <source>Its lines say</source>
        <translation>Satırları diyor</translation>
    </message>
    <message>
        <source>Lines that settle something</source>
        <translation>Bir şeyi kapatan satırlar</translation>
    </message>
    <message>
        <source>Money in it</source>
        <translation>İçindeki para</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Notlar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ProposalDetail</name>
    <message>
        <source>No proposal is selected.</source>
        <translation>Seçili öneri yok.</translation>
    </message>
    <message>
        <source>Choose one in the list.</source>
        <translation>Listeden birini seçin.</translation>
    </message>
    <message>
        <source>Proposed</source>
        <translation>Önerildi</translation>
    </message>
    <message>
        <source>This may be %1.</source>
        <comment>a payment, or payouts</comment>
        <translation>Bu, %1 olabilir.</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <comment>a file&apos;s name</comment>
        <translation>%1, satır %2</translation>
    </message>
    <message>
        <source>It counts only once two people have confirmed it.</source>
        <translation>Ancak iki kişi onaylayınca sayılır.</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>Gün</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>In the file</source>
        <translation>Dosyada</translation>
    </message>
    <message>
        <source>Here</source>
        <translation>Burada</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ProposalsPanel</name>
    <message>
        <source>Proposals</source>
        <translation>Öneriler</translation>
    </message>
    <message>
        <source>Nothing is proposed.</source>
        <translation>Öneri yok.</translation>
    </message>
    <message>
        <source>What fits without doubt is matched by itself.</source>
        <translation>Kuşkusuz uyanlar kendiliğinden eşleşir.</translation>
    </message>
    <message numerus="yes">
        <source>%n proposals</source>
        <translation>
            <numerusform>%n öneri</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a proposal.</source>
        <translation>Bir öneri seçin.</translation>
    </message>
    <message>
        <source>A request waits for a decision already.</source>
        <translation>Zaten karar bekleyen bir istek var.</translation>
    </message>
    <message>
        <source>Asked for. Another person decides it under Approvals.</source>
        <translation>İstendi. Onaylar sayfasında başka bir kişi karar verir.</translation>
    </message>
    <message>
        <source>Refuse the match</source>
        <translation>Eşleşmeyi reddet</translation>
    </message>
    <message>
        <source>It is never proposed again.</source>
        <translation>Bir daha önerilmez.</translation>
    </message>
    <message>
        <source>Refuse it</source>
        <translation>Reddet</translation>
    </message>
    <message>
        <source>Confirm…</source>
        <translation>Onayla…</translation>
    </message>
    <message>
        <source>Refuse…</source>
        <translation>Reddet…</translation>
    </message>
    <message>
        <source>Open payment</source>
        <translation>Ödemeyi aç</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ReconciliationPage</name>
    <message>
        <source>Reconciliation</source>
        <translation>Mutabakat</translation>
    </message>
    <message>
        <source>Only files can be imported, no folders.</source>
        <translation>Yalnız dosyalar içe aktarılır, klasörler değil.</translation>
    </message>
    <message numerus="yes">
        <source>Drop to import %n files</source>
        <translation>
            <numerusform>%n dosyayı içe aktarmak için bırakın</numerusform>
        </translation>
    </message>
    <message>
        <source>Import settlement files</source>
        <translation>Mutabakat dosyalarını içe aktar</translation>
    </message>
    <message numerus="yes">
        <source>%n cases wait</source>
        <translation>
            <numerusform>%n vaka bekliyor</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 at risk</source>
        <comment>an amount</comment>
        <translation>%1 riskte</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>İçe aktar…</translation>
    </message>
    <message>
        <source>case %1</source>
        <translation>vaka %1</translation>
    </message>
    <message>
        <source>settlement file</source>
        <translation>mutabakat dosyası</translation>
    </message>
    <message>
        <source>Look at them</source>
        <translation>Bak</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ValuesPanel</name>
    <message>
        <source>Totals and other rows</source>
        <translation>Toplamlar ve diğer satırlar</translation>
    </message>
    <message>
        <source>Rows above the header</source>
        <translation>Başlığın üstündeki satırlar</translation>
    </message>
    <message>
        <source>The values of a status, type or debit/credit column are mapped here.</source>
        <translation>Durum, işlem türü ve borç/alacak sütunlarının değerleri burada eşlenir.</translation>
    </message>
    <message>
        <source>Values of “%1”</source>
        <translation>“%1” değerleri</translation>
    </message>
    <message>
        <source>Choose a meaning.</source>
        <translation>Bir anlam seçin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::CauseList</name>
    <message numerus="yes">
        <source>%n payments, one cause</source>
        <translation>
            <numerusform>%n ödeme, tek neden</numerusform>
        </translation>
    </message>
    <message>
        <source>Single cases</source>
        <translation>Tekil durumlar</translation>
    </message>
    <message numerus="yes">
        <source>%n payments, each needs its own look</source>
        <translation>
            <numerusform>%n ödeme, her birine ayrı bakmak gerekir</numerusform>
        </translation>
    </message>
    <message>
        <source>Causes</source>
        <translation>Nedenler</translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::HandOverDialog</name>
    <message>
        <source>Hand over</source>
        <translation>Devret</translation>
    </message>
    <message>
        <source>To whom</source>
        <translation>Kime</translation>
    </message>
    <message>
        <source>The people could not be read.</source>
        <translation>Kişiler okunamadı.</translation>
    </message>
    <message>
        <source>Nobody else works on the desk.</source>
        <translation>Devredebileceğiniz başka kimse yok.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::NoteDialog</name>
    <message>
        <source>Add a note</source>
        <translation>Not ekle</translation>
    </message>
    <message>
        <source>Note for whoever looks at it next</source>
        <translation>Bir sonraki bakan için not</translation>
    </message>
    <message>
        <source>Add the note</source>
        <translation>Notu ekle</translation>
    </message>
    <message>
        <source>Write the note.</source>
        <translation>Notu yazın.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::PaymentsPanel</name>
    <message>
        <source>Oldest first</source>
        <translation>Önce en eski</translation>
    </message>
    <message>
        <source>Newest first</source>
        <translation>Önce en yeni</translation>
    </message>
    <message>
        <source>Largest first</source>
        <translation>Önce en büyük</translation>
    </message>
    <message>
        <source>Smallest first</source>
        <translation>Önce en küçük</translation>
    </message>
    <message>
        <source>Most money × age first</source>
        <translation>Önce en çok tutar × süre</translation>
    </message>
    <message>
        <source>Order: %1</source>
        <translation>Sıra: %1</translation>
    </message>
    <message>
        <source>Nothing unknown is left here.</source>
        <translation>Burada belirsiz ödeme kalmadı.</translation>
    </message>
    <message>
        <source>Show all unknown payments again.</source>
        <translation>Bütün belirsiz ödemeleri yeniden gösterin.</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>Tümünü göster</translation>
    </message>
    <message>
        <source>No unknown payments.</source>
        <translation>Belirsiz ödeme yok.</translation>
    </message>
    <message>
        <source>Every payment has a known outcome.</source>
        <translation>Her ödemenin sonucu biliniyor.</translation>
    </message>
    <message>
        <source>Select one payment to resolve it.</source>
        <translation>Sonuçlandırmak için tek ödeme seçin.</translation>
    </message>
    <message>
        <source>A request for it is open already.</source>
        <translation>Bunun için zaten açık bir talep var.</translation>
    </message>
    <message numerus="yes">
        <source>%n of one cause</source>
        <translation>
            <numerusform>tek nedenden %n</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n selected</source>
        <translation>
            <numerusform>%n seçili</numerusform>
        </translation>
    </message>
    <message>
        <source>Ask for the oldest %1 now</source>
        <translation>En eski %1 ödemeyi şimdi sor</translation>
    </message>
    <message>
        <source>Ask for all %1 now</source>
        <translation>%1 ödemenin hepsini şimdi sor</translation>
    </message>
    <message>
        <source>Ask now</source>
        <translation>Şimdi sor</translation>
    </message>
    <message>
        <source>Give back</source>
        <translation>Geri bırak</translation>
    </message>
    <message>
        <source>Take the oldest %1</source>
        <translation>En eski %1 ödemeyi üstlen</translation>
    </message>
    <message>
        <source>Take all %1</source>
        <translation>%1 ödemenin hepsini üstlen</translation>
    </message>
    <message>
        <source>Take</source>
        <translation>Üstlen</translation>
    </message>
    <message>
        <source>The list is being read.</source>
        <translation>Liste okunuyor.</translation>
    </message>
    <message>
        <source>What was selected has left the list.</source>
        <translation>Seçtikleriniz listeden çıktı.</translation>
    </message>
    <message>
        <source>Select payments, or a cause.</source>
        <translation>Ödemeleri ya da bir nedeni seçin.</translation>
    </message>
    <message>
        <source>Select at most %1 payments.</source>
        <translation>En çok %1 ödeme seçin.</translation>
    </message>
    <message>
        <source>Nothing was done.</source>
        <translation>Hiçbir şey yapılmadı.</translation>
    </message>
    <message>
        <source>Invoice %1</source>
        <translation>Fatura %1</translation>
    </message>
    <message numerus="yes">
        <source>%n payments</source>
        <translation>
            <numerusform>%n ödeme</numerusform>
        </translation>
    </message>
    <message>
        <source>invoice %1</source>
        <translation>fatura %1</translation>
    </message>
    <message numerus="yes">
        <source>%n payments, exact</source>
        <translation>
            <numerusform>%n ödeme, kesin</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 payments and more</source>
        <translation>%1 ödeme ve fazlası</translation>
    </message>
    <message>
        <source>Unknown payments</source>
        <translation>Belirsiz ödemeler</translation>
    </message>
    <message>
        <source>field:value, for example provider:bank or amount&gt;%1</source>
        <translation>alan:değer, örneğin provider:bank ya da amount&gt;%1</translation>
    </message>
    <message>
        <source>invoice: key: merchant: provider: currency: amount&gt; created: id:</source>
        <translation>invoice: key: merchant: provider: currency: amount&gt; created: id:</translation>
    </message>
    <message>
        <source>Add note…</source>
        <translation>Not ekle…</translation>
    </message>
    <message>
        <source>Hand over…</source>
        <translation>Devret…</translation>
    </message>
    <message>
        <source>Resolve as charged…</source>
        <translation>Tahsil edildi olarak sonuçlandır…</translation>
    </message>
    <message>
        <source>Resolve as not charged…</source>
        <translation>Tahsil edilmedi olarak sonuçlandır…</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>Ödemeler</translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::RefundsPanel</name>
    <message>
        <source>Age</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Sonraki adım</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Neden</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>Üye iş yeri</translation>
    </message>
    <message>
        <source>Refund ID</source>
        <translation>İade no</translation>
    </message>
    <message>
        <source>Contact the provider</source>
        <translation>Sağlayıcıyla görüşün</translation>
    </message>
    <message>
        <source>Resolution requested</source>
        <translation>Onaya gönderildi</translation>
    </message>
    <message>
        <source>Inquiry at %1</source>
        <translation>Sorgu: %1</translation>
    </message>
    <message>
        <source>Refunds shown: %1 of %2</source>
        <translation>Gösterilen iade: %1 / %2</translation>
    </message>
    <message>
        <source>No Unknown refunds.</source>
        <translation>Belirsiz iade yok.</translation>
    </message>
    <message>
        <source>Every refund has a known outcome.</source>
        <translation>Tüm iadelerin sonucu belli.</translation>
    </message>
    <message>
        <source>Not connected to the database.</source>
        <translation>Veritabanı bağlantısı yok.</translation>
    </message>
    <message>
        <source>A request for this refund is already open.</source>
        <translation>Bu iade için zaten açık bir talep var.</translation>
    </message>
    <message>
        <source>Select a refund to resolve it.</source>
        <translation>Sonuçlandırmak için bir iade seçin.</translation>
    </message>
    <message>
        <source>Show request</source>
        <translation>Talebi göster</translation>
    </message>
    <message>
        <source>refund of invoice %1</source>
        <translation>%1 faturasının iadesi</translation>
    </message>
    <message>
        <source>Refunds</source>
        <translation>İadeler</translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::RiskLine</name>
    <message numerus="yes">
        <source>%1: %n payments, %2</source>
        <translation>
            <numerusform>%1: %n ödeme, %2</numerusform>
        </translation>
    </message>
    <message>
        <source>over the limit</source>
        <translation>sınırın üzerinde</translation>
    </message>
    <message>
        <source>Under 5 min</source>
        <translation>5 dk altı</translation>
    </message>
    <message>
        <source>5 to 30 min</source>
        <translation>5–30 dk</translation>
    </message>
    <message>
        <source>30 min to 2 h</source>
        <translation>30 dk – 2 sa</translation>
    </message>
    <message>
        <source>2 to 24 h</source>
        <translation>2–24 sa</translation>
    </message>
    <message>
        <source>Over 24 h</source>
        <translation>24 sa üzeri</translation>
    </message>
    <message>
        <source>Money at risk</source>
        <translation>Risk altındaki para</translation>
    </message>
    <message>
        <source>%1: not known</source>
        <translation>%1: bilinmiyor</translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::UnknownPage</name>
    <message>
        <source>Unknown</source>
        <translation>Belirsiz</translation>
    </message>
    <message numerus="yes">
        <source>%n payments wait for proof</source>
        <translation>
            <numerusform>%n ödeme kanıt bekliyor</numerusform>
        </translation>
    </message>
</context>
</TS>
