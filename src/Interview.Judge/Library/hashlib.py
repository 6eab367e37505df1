class _Hash:
    def __init__(self, algorithm, data):
        self.__algorithm = algorithm
        self.__text = "" if data is "<omitted>" else _octets(data)

    def update(self, data):
        self.__text += _octets(data)

    def hexdigest(self):
        return vm_digest(self.__algorithm, self.__text)


def md5(data="<omitted>"): return _Hash("MD5", data)
def sha1(data="<omitted>"): return _Hash("SHA1", data)
def sha256(data="<omitted>"): return _Hash("SHA256", data)
def sha512(data="<omitted>"): return _Hash("SHA512", data)
