using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore.Storage.ValueConversion;

namespace Interview.Data.Model;

/// <summary>Stores each mode under the name that released databases use for its rules.</summary>
internal sealed class QuizModeConverter() : ValueConverter<QuizMode, string>(mode => Format(mode), name => Parse(name))
{
    private static string Format(QuizMode mode) => mode switch
    {
        QuizMode.Practice => "Adaptive",
        QuizMode.SingleTry => "Practice",
        _ => "Exam",
    };

    private static QuizMode Parse(string name) => name switch
    {
        "Adaptive" => QuizMode.Practice,
        "Practice" => QuizMode.SingleTry,
        _ => QuizMode.Exam,
    };
}
