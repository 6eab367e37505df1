ascii_lowercase: str = "abcdefghijklmnopqrstuvwxyz"
ascii_uppercase: str = ascii_lowercase.upper()
ascii_letters: str = ascii_lowercase + ascii_uppercase
digits: str = "0123456789"
hexdigits: str = digits + "abcdefABCDEF"
